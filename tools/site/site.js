// The theme wraps each Copy button in a <nav>, which screen readers would list as a landmark.
/* global document, MutationObserver */
"use strict";

function removeLandmarks() {
  for (const wrapper of document.querySelectorAll(".md-code__nav")) wrapper.role = "none";
}
removeLandmarks();
new MutationObserver(removeLandmarks).observe(document.body, { childList: true, subtree: true });

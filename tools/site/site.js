/* global document, window, MutationObserver */
"use strict";

// The theme wraps each Copy button in a <nav>, which screen readers would list as a landmark.
function removeLandmarks() {
  for (const wrapper of document.querySelectorAll(".md-code__nav")) wrapper.role = "none";
}
removeLandmarks();
new MutationObserver(removeLandmarks).observe(document.body, { childList: true, subtree: true });

// The theme marks a search's words wherever they occur in the page, so "a" would mark most words.
const url = new URL(window.location.href);
if (url.searchParams.has("h")) {
  url.searchParams.set("h", url.searchParams.get("h").match(/[\p{L}\p{N}]{4,}|\p{Lu}{2,}/gu)?.join(" ") ?? "");
  window.history.replaceState(null, "", url);
}

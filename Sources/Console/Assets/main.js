// Starts what the page has use for. Every page can be read without any of it.

import { listenToKeys } from "./keys.js";
import { keepCurrent } from "./live.js";
import { localize } from "./time.js";

// `clusterctl console` puts a ticket after the `#`, which browsers send to no server and no log.
function signIn(form) {
  const ticket = new URLSearchParams(location.hash.slice(1)).get("ticket");
  if (!ticket) {
    // So that a link to a line of a log still leads there.
    form.action += location.hash;
    return;
  }
  history.replaceState(null, "", location.pathname + location.search);
  form.elements._token.value = ticket;
  form.submit();
}

async function copyLink({ target }) {
  if (!target.matches("[data-copy-link]")) return;
  await navigator.clipboard.writeText(location.href);
  document.getElementById("notice").textContent = "The link is copied.";
}

localize(document);
document.querySelectorAll("[data-sign-in]").forEach(signIn);
if (document.getElementById("strip")) {
  listenToKeys();
  keepCurrent();
  document.addEventListener("click", copyLink);
}
if (document.getElementById("log")) import("./log.js");
if (document.querySelector("#stream[data-follow]")) import("./events.js");
if (document.querySelector("[data-form]")) import("./forms.js");

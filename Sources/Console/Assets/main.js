// Starts what the page has use for. Every page can be read without any of it.

import { startHeader } from "./header.js";
import { listenToKeys } from "./keys.js";
import { keepCurrent } from "./live.js";
import { listenToTicks } from "./ticks.js";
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

// A button in a row leads back to this page, which should be where it was.
function keepPlace() {
  // The way back may lead through a form that asks first.
  if (document.querySelector("[data-form]")) return;
  const address = location.pathname + location.search;
  const remember = ({ target }) => {
    const key = target.closest("tr")?.dataset.key;
    if (key) sessionStorage.setItem("place", JSON.stringify({ address, key, top: scrollY }));
  };
  addEventListener("submit", remember);
  addEventListener("click", (event) => event.target.matches("a.button") && remember(event));
  const place = JSON.parse(sessionStorage.getItem("place"));
  sessionStorage.removeItem("place");
  if (place?.address !== address) return;
  scrollTo(0, place.top);
  document.querySelector(`tr[data-key="${CSS.escape(place.key)}"] a`)?.focus({ preventScroll: true });
}

localize(document);
document.querySelectorAll("[data-sign-in]").forEach(signIn);
try {
  keepPlace();
} catch {
  // Without storage, the page begins at its top.
}
if (document.getElementById("strip")) {
  startHeader();
  listenToTicks();
  listenToKeys();
  keepCurrent();
  document.addEventListener("click", copyLink);
}
if (document.getElementById("log")) import("./log.js");
if (document.querySelector("#stream[data-follow]")) import("./events.js");
if (document.querySelector("[data-form]")) import("./forms.js");
if (document.querySelector(".search-bar")) import("./search.js");
for (const picker of document.querySelectorAll(".picker")) {
  import("./moments.js").then(({ placeMoments }) => placeMoments(picker));
}

// Starts the scripts that the page needs. Every page is also readable without JavaScript.

import { startHeader } from "./header.js";
import { listenToKeys } from "./keys.js";
import { keepCurrent } from "./live.js";
import { listenToMenus } from "./menus.js";
import { listenToTicks } from "./ticks.js";
import { localize } from "./time.js";

// `clusterctl console` puts a ticket after the `#`, so it never reaches a server or a log.
function signIn(form) {
  const ticket = new URLSearchParams(location.hash.slice(1)).get("ticket");
  if (!ticket) {
    // Keep the fragment, so that a link to a log line still works after signing in.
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
  document.getElementById("notice").textContent = "Link copied.";
}

// Restores the scroll position when a row's action returns to this page.
function keepPlace() {
  // The action may go through a confirmation form, which must not discard the position.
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

// Scrolls a graph that is wider than the screen to its failed step, or else to a running step.
function revealStep(graph) {
  const step = graph.querySelector(".step.failed") ?? graph.querySelector(".step.running");
  if (!step) return;
  const [box, frame] = [step.getBoundingClientRect(), graph.getBoundingClientRect()];
  graph.scrollBy(box.left - frame.left - (frame.width - box.width) / 2, 0);
}

function revealLane(lane) {
  const list = document.getElementById("lanes");
  const isHidden = lane.offsetTop + lane.offsetHeight > list.clientHeight;
  if (isHidden) list.scrollTop = lane.offsetTop - list.clientHeight / 2;
}

localize(document);
document.querySelectorAll(".flow").forEach(revealStep);
addEventListener("toggle", ({ target }) => target.querySelectorAll(".flow").forEach(revealStep), true);
document.querySelectorAll(".lane[aria-current]").forEach(revealLane);
document.querySelectorAll("[data-sign-in]").forEach(signIn);
try {
  // The next user of this tab must not receive the drafts of the previous one.
  addEventListener("submit", ({ target }) => target.matches("[action$=sign-out]") && sessionStorage.clear());
  keepPlace();
} catch {
  // Without storage, the page opens at the top.
}
if (document.getElementById("strip")) {
  startHeader();
  listenToTicks();
  listenToKeys();
  listenToMenus();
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

// The page fetches itself again and patches what has changed.

import { announce, element, keyOf, parse, patch, patchChildren, sleep } from "./dom.js";
import { localize } from "./time.js";

const main = document.querySelector("main");
const connection = document.getElementById("connection");
// A page whose content stands still, such as a form, takes only the lines above it from this one.
const stripOnly = "/search";
let tag;

// Rows stay put while somebody reads. Those that come and go wait behind a button.
function holdRows(old, fresh) {
  if (old.dataset.changes !== "held") return false;
  const [body, freshBody] = [old.querySelector("tbody"), fresh.querySelector("tbody")];
  const rows = new Map([...body.rows].map((row) => [keyOf(row), row]));
  let arrived = 0;
  for (const row of freshBody.rows) {
    const key = keyOf(row);
    if (rows.has(key)) patch(rows.get(key), row.cloneNode(true));
    else arrived += 1;
    rows.delete(key);
  }
  let button = old.querySelector(".arrivals");
  if (arrived + rows.size === 0) {
    button?.remove();
    return true;
  }
  if (!button) old.prepend((button = element("button", { className: "arrivals main" })));
  const more = arrived === freshBody.rows.length && arrived >= 50 ? "+" : "";
  button.textContent = arrived ? `${arrived}${more} new` : `${rows.size} gone`;
  button.onclick = () => {
    patchChildren(body, freshBody);
    button.remove();
    body.querySelector("a")?.focus();
  };
  return true;
}

function apply(fresh) {
  patch(document.getElementById("strip"), fresh.getElementById("strip"));
  if (main.dataset.refresh === "0") return;
  const state = () => main.querySelector("[data-state]")?.dataset.state;
  const before = state();
  patch(main, fresh.querySelector("main"), holdRows);
  document.title = `${main.dataset.title} · Carillon`;
  if (state() !== before) announce(main.querySelector("[data-state]")?.textContent ?? "");
}

function report(kind, ...content) {
  if (connection.dataset.kind !== kind) connection.replaceChildren(...content);
  connection.dataset.kind = kind;
}

function reportLoss() {
  const here = location.pathname + location.search + location.hash;
  const links = [...document.querySelectorAll("#strip data")]
    .filter((node) => /^https?:\/\//.test(node.value))
    .flatMap((node) => [" ", element("a", { href: node.value + here }, node.textContent)]);
  const others = links.length ? [" The same page at", ...links] : [];
  report("lost", "This node does not answer, so the page is as it last was.", ...others);
}

// Returns whether the node answered.
async function refresh() {
  const address = main.dataset.refresh === "0" ? stripOnly : location.pathname + location.search;
  const headers = { "Carillon-Refresh": "1", ...(tag && { "If-None-Match": tag }) };
  const signal = AbortSignal.timeout(20000);
  const response = await fetch(address, { headers, cache: "no-store", signal });
  if (response.status === 401) {
    const next = encodeURIComponent(location.pathname + location.search);
    const link = element("a", { href: `/sign-in?next=${next}` }, "Sign in again");
    const isForm = main.querySelector("[data-form]");
    report("out", "Your session has ended. ", isForm ? "Send the form to sign in again." : link);
  } else if (response.ok || response.status === 304) {
    if (response.ok) apply(localize(parse(await response.text())));
    tag = response.headers.get("ETag");
    report("");
    return true;
  } else {
    const why = parse(await response.text()).querySelector(".callout p")?.textContent;
    report(`${response.status}`, `The page is as it last was: ${why ?? response.statusText}`);
  }
  return false;
}

export async function keepCurrent() {
  for (let failures = 0; ; ) {
    const seconds = Number(main.dataset.refresh) || 5;
    await sleep(1000 * Math.max(seconds, Math.min(failures, 10)));
    if (document.hidden || "still" in document.documentElement.dataset) continue;
    try {
      failures = (await refresh()) ? 0 : failures + 2;
    } catch {
      if ((failures += 1) > 1) reportLoss();
    }
  }
}

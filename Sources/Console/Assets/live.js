// The page fetches itself again and patches what has changed.

import { base } from "./base.js";
import { announce, element, keyOf, parse, patch, sleep } from "./dom.js";
import { reasonToHold, watchAim } from "./hold.js";
import { countTicks } from "./ticks.js";
import { localize } from "./time.js";

const main = document.querySelector("main");
const connection = document.getElementById("connection");
const held = document.getElementById("held");
const module = document.getElementById("module-switch")?.dataset.module ?? "";
// A page whose content stands still, such as a form, takes only the lines above it from this one.
const stripOnly = `${base}/search`;
// The newest content, while it is held back.
let waiting;
let tag;

const titlesOf = (table) => [...table.querySelectorAll("thead th")].map((head) => head.textContent);

// In a long list, rows stay put while somebody reads. Those that come and go wait behind a button.
function holdRows(old, fresh) {
  if (old.dataset.changes !== "held") return false;
  const rows = new Map([...old.querySelector("tbody").rows].map((row) => [keyOf(row), row]));
  const freshRows = [...fresh.querySelector("tbody").rows];
  const staying = freshRows.filter((row) => rows.has(keyOf(row)));
  const [arrived, gone] = [freshRows.length - staying.length, rows.size - staying.length];
  if (arrived + gone === 0) return false;
  // Empty columns are left out, so the two tables may have different ones.
  const places = titlesOf(old).map((title) => titlesOf(fresh).indexOf(title));
  for (const row of staying) {
    for (const cell of rows.get(keyOf(row)).cells) {
      patch(cell, row.cells[places[cell.cellIndex]]?.cloneNode(true) ?? cell.cloneNode());
    }
  }
  let button = old.querySelector(".arrivals");
  if (!button) {
    old.prepend((button = element("button", { className: "arrivals main" })));
    button.dataset.key = "arrivals";
  }
  const more = arrived === freshRows.length && arrived >= 50 ? "+" : "";
  button.textContent = arrived ? `${arrived}${more} new` : `${gone} gone`;
  button.onclick = () => {
    patch(old, localize(fresh));
    countTicks();
    old.querySelector("tbody a")?.focus();
  };
  return true;
}

function change(page, fresh) {
  patch(page.querySelector("#strip"), fresh.getElementById("strip"));
  if (main.dataset.refresh === "0") return;
  patch(page.querySelector("main"), fresh.querySelector("main"), holdRows);
}

function apply() {
  const state = () => main.querySelector("[data-state]")?.dataset.state;
  const before = state();
  change(document, localize(waiting));
  waiting = undefined;
  held.hidden = true;
  countTicks();
  document.title = `${main.dataset.title} · Carillon`;
  if (state() !== before) announce(main.querySelector("[data-state]")?.textContent ?? "");
}

function offer() {
  // The note's own button must not vanish under the pointer either.
  if (!waiting || (!held.hidden && held.matches(":hover"))) return;
  const reason = reasonToHold((page) => change(page, localize(waiting).cloneNode(true)));
  if (!reason) return apply();
  // What stops all work is said at once.
  const alarm = waiting.querySelector("#strip .callout b")?.textContent ?? "";
  const text = `The page is held ${reason}. ${alarm}`;
  if (held.hidden) announce(text);
  held.firstChild.textContent = text;
  held.hidden = false;
}

function report(kind, ...content) {
  if (connection.dataset.kind !== kind) connection.replaceChildren(...content);
  connection.dataset.kind = kind;
}

function reportLoss() {
  const here = location.pathname.slice(base.length) + location.search + location.hash;
  const links = [...document.querySelectorAll("#strip data")]
    .filter((node) => /^https?:\/\//.test(node.value))
    .flatMap((node) => [" ", element("a", { href: node.value + here }, node.textContent)]);
  const others = links.length ? [" The same page at", ...links] : [];
  report("lost", "This node does not answer, so the page is as it last was.", ...others);
}

// Returns whether the node answered.
async function refresh() {
  const address = main.dataset.refresh === "0" ? stripOnly : location.pathname + location.search;
  const headers = { "Carillon-Refresh": "1", "Carillon-Module": module };
  if (tag) headers["If-None-Match"] = tag;
  const signal = AbortSignal.timeout(20000);
  const response = await fetch(address, { headers, cache: "no-store", signal });
  if (response.status === 401) {
    const next = encodeURIComponent(location.pathname + location.search);
    const link = element("a", { href: `${base}/sign-in?next=${next}` }, "Sign in again");
    const isForm = main.querySelector("[data-form]");
    report("out", "Your session has ended. ", isForm ? "Send the form to sign in again." : link);
  } else if (response.ok || response.status === 304) {
    if (response.ok) waiting = parse(await response.text());
    offer();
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
  watchAim();
  held.querySelector("button").onclick = apply;
  let timer;
  for (const type of ["pointerout", "focusout", "change"]) {
    addEventListener(type, () => {
      clearTimeout(timer);
      timer = setTimeout(offer, 400);
    });
  }
  for (let failures = 0; ; ) {
    const seconds = Number(main.dataset.refresh) || 5;
    // Each trial of a held change lays the page out again.
    await sleep(1000 * Math.max(seconds, waiting ? 3 : 0, Math.min(failures, 10)));
    if (document.hidden || "still" in document.documentElement.dataset) continue;
    try {
      failures = (await refresh()) ? 0 : failures + 2;
    } catch {
      if ((failures += 1) > 1) reportLoss();
    }
  }
}

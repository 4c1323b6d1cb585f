// Refreshes the page by fetching it again and patching what has changed.

import { base } from "./base.js";
import { announce, element, keyOf, parse, patch, sleep } from "./dom.js";
import { reasonToHold, watchAim } from "./hold.js";
import { countTicks } from "./ticks.js";
import { localize } from "./time.js";

const main = document.querySelector("main");
const connection = document.getElementById("connection");
const held = document.getElementById("held");
const module = document.getElementById("module-switch")?.dataset.module ?? "";
// A page with static content, such as a form, refreshes only its status line, from this URL.
const stripOnly = `${base}/search`;
// The latest content, while updates are paused.
let waiting;
let tag;

const titlesOf = (table) => [...table.querySelectorAll("thead th")].map((head) => head.textContent);

// In a long list, rows stay in place while the user reads. A button applies added and removed rows.
function holdRows(old, fresh) {
  if (old.dataset.changes !== "held") return false;
  const rows = new Map([...old.querySelector("tbody").rows].map((row) => [keyOf(row), row]));
  const freshRows = [...fresh.querySelector("tbody").rows];
  const staying = freshRows.filter((row) => rows.has(keyOf(row)));
  const [arrived, gone] = [freshRows.length - staying.length, rows.size - staying.length];
  if (arrived + gone === 0) return false;
  // Empty columns are omitted, so the two tables may have different columns.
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
  button.textContent = arrived ? `${arrived}${more} new` : `${gone} removed`;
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
  // The selected step has started, and only a complete page contains its log.
  if (main.querySelector("#log:empty")) location.reload();
  countTicks();
  document.title = `${main.dataset.title} · Carillon`;
  if (state() !== before) announce(main.querySelector("[data-state]")?.textContent ?? "");
}

function offer() {
  // The Update button must not disappear from under the pointer either.
  if (!waiting || (!held.hidden && held.matches(":hover"))) return;
  const reason = reasonToHold((page) => change(page, localize(waiting).cloneNode(true)));
  if (!reason) return apply();
  // A condition that stops all work is announced immediately.
  const alarm = waiting.querySelector("#strip .callout b")?.textContent ?? "";
  const text = `Updates are paused ${reason}. ${alarm}`;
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
  const others = links.length ? [" Open this page on", ...links] : [];
  report("lost", "This node is not responding, so the page may be out of date.", ...others);
}

// Returns whether the node responded.
async function refresh() {
  // A run's page names the part that it shows, which the URL may leave to a default that changes.
  const page = document.getElementById("run")?.dataset.address ?? location.pathname + location.search;
  const address = main.dataset.refresh === "0" ? stripOnly : page;
  const headers = { "Carillon-Refresh": "1", "Carillon-Module": module };
  if (tag) headers["If-None-Match"] = tag;
  const signal = AbortSignal.timeout(20000);
  const response = await fetch(address, { headers, cache: "no-store", signal });
  if (response.status === 401) {
    const next = encodeURIComponent(location.pathname + location.search);
    const link = element("a", { href: `${base}/sign-in?next=${next}` }, "Sign in again");
    const isForm = main.querySelector("[data-form]");
    report("out", "Your session has expired. ", isForm ? "Submit the form to sign in again." : link);
  } else if (response.ok || response.status === 304) {
    if (response.ok) waiting = parse(await response.text());
    offer();
    tag = response.headers.get("ETag");
    report("");
    return true;
  } else {
    const why = parse(await response.text()).querySelector(".callout p")?.textContent;
    report(`${response.status}`, `The page could not be refreshed: ${why ?? response.statusText}`);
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
    // Refresh less often while updates are paused, because each trial lays the page out again.
    await sleep(1000 * Math.max(seconds, waiting ? 3 : 0, Math.min(failures, 10)));
    if (document.hidden || "still" in document.documentElement.dataset) continue;
    try {
      failures = (await refresh()) ? 0 : failures + 2;
    } catch {
      if ((failures += 1) > 1) reportLoss();
    }
  }
}

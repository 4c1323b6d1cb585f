// Keyboard shortcuts, and the preferences that this browser stores.

import { base } from "./base.js";

const root = document.documentElement;
const places = {
  o: "/", j: "/jobs", x: "/executions", s: "/schedules", e: "/events", q: "/queues", w: "/workers",
  m: "/modules", c: "/cluster",
};
let isGoing = false;

function step(by) {
  const rows = [...document.querySelectorAll("main tbody tr:has(a)")];
  const place = rows.indexOf(document.activeElement.closest("tr"));
  const row = rows[place < 0 ? 0 : place + by];
  (row?.querySelector("a.id") ?? row?.querySelector("a"))?.focus();
}

function onKey(event) {
  const isTyping = event.target.matches("input:not([type=checkbox]), textarea, select");
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || "nokeys" in root.dataset) return;
  const actions = {
    "/": () => document.getElementById("search").focus(),
    "?": () => document.getElementById("keys").togglePopover(),
    f: () => document.querySelector(".filter input:not([type=hidden])")?.focus(),
    j: () => step(1),
    k: () => step(-1),
  };
  const place = isGoing && places[event.key];
  isGoing = event.key === "g";
  if (!place && !actions[event.key]) return;
  event.preventDefault();
  if (place) location.assign(base + place);
  else actions[event.key]();
}

export function listenToKeys() {
  document.addEventListener("keydown", onKey);
  for (const box of document.querySelectorAll("[data-setting]")) {
    const name = box.dataset.setting;
    const apply = () => root.toggleAttribute(`data-${name}`, box.checked);
    box.addEventListener("change", apply);
    try {
      box.checked = localStorage.getItem(name) === "true";
      box.addEventListener("change", () => localStorage.setItem(name, box.checked));
    } catch {
      // Without storage, a preference applies only to this page.
    }
    apply();
  }
}

// The switches for the time zone, theme and module, and the compact header on a phone.

import { element } from "./dom.js";
import { browserZone, chooseZone, zone } from "./time.js";

function offerZones(select) {
  const first = [...new Set([browserZone, "UTC", zone()])];
  const add = (names) => select.append(...names.map((name) => element("option", {}, name)));
  add(first);
  select.value = zone();
  const addOthers = () => add(Intl.supportedValuesOf("timeZone").filter((name) => !first.includes(name)));
  select.addEventListener("focus", addOthers, { once: true });
  select.addEventListener("pointerdown", () => select.focus());
  select.addEventListener("change", () => chooseZone(select.value));
}

function offerThemes(select) {
  const root = document.documentElement;
  select.value = root.dataset.theme ?? "system";
  select.addEventListener("change", () => {
    root.dataset.theme = select.value;
    try {
      localStorage.setItem("theme", select.value);
    } catch {
      // Without storage, the choice applies only to this page.
    }
  });
}

// Shows or hides the search and the switches, which are collapsed on a phone.
export function expandHeader(isOpen) {
  document.querySelector("header").toggleAttribute("data-open", isOpen);
  document.getElementById("header-toggle").ariaExpanded = isOpen;
}

export function startHeader() {
  const toggle = document.getElementById("header-toggle");
  toggle.addEventListener("click", () => expandHeader(toggle.ariaExpanded !== "true"));
  offerThemes(document.getElementById("page-theme"));
  offerZones(document.getElementById("page-zone"));
  const current = document.querySelector(".bar nav [aria-current]");
  const nav = current?.parentNode;
  nav?.scrollTo(current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2, 0);
}

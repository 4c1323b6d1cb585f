// The header's navigation, and the time zone and theme in its menu.

import { element } from "./dom.js";
import { browserZone, chooseZone, zone } from "./time.js";

function offerZones(select) {
  const first = [...new Set([browserZone, "UTC", zone()])];
  const options = (names) => names.map((name) => element("option", {}, name));
  const others = Intl.supportedValuesOf("timeZone").filter((name) => !first.includes(name));
  select.append(...options(first), element("optgroup", { label: "Other zones" }, ...options(others)));
  select.value = zone();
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

export function startHeader() {
  const keys = document.getElementById("keys");
  // Moving the focus also closes the menu that opened the preferences.
  keys.addEventListener("toggle", ({ newState }) => {
    if (newState === "open") keys.querySelector("input").focus();
  });
  offerThemes(document.getElementById("page-theme"));
  offerZones(document.getElementById("page-zone"));
  const current = document.querySelector(".bar nav [aria-current]");
  const nav = current?.parentNode;
  nav?.scrollTo(current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2, 0);
}

// The switches for zone and module, and the navigation on a narrow screen.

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

export function startHeader() {
  offerZones(document.getElementById("page-zone"));
  const current = document.querySelector(".bar nav [aria-current]");
  current?.parentNode.scrollTo(current.offsetLeft - (innerWidth - current.offsetWidth) / 2, 0);
  const menu = document.getElementById("module-switch");
  if (!menu) return;
  addEventListener("click", ({ target }) => (menu.open &&= menu.contains(target)));
  menu.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    menu.firstChild.focus();
  });
}

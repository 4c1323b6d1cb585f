// Menus are <details> elements, so they open without JavaScript. This adds the usual ways to close them,
// and the arrow keys.

const openMenus = () => [...document.querySelectorAll(".menu[open]")];

function closeOthers({ target }) {
  // A click on a menu's padding moves the focus to the surrounding <main>.
  if (target.matches?.("main:has(.menu:hover)")) return;
  for (const menu of openMenus()) menu.open = menu.contains(target);
}

function onKey(event) {
  const menu = event.target.closest(".menu") ?? openMenus()[0];
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === "Escape" && menu?.open) {
    menu.open = false;
    menu.querySelector("summary").focus();
  } else if (by && menu && !event.target.matches("select")) {
    event.preventDefault();
    menu.open = true;
    const items = [...menu.querySelectorAll("a, button, input, select")].filter((it) => it.offsetParent);
    const index = items.indexOf(event.target);
    items.at(index < 0 ? Math.min(by, 0) : (index + by) % items.length)?.focus();
  }
}

export function listenToMenus() {
  addEventListener("pointerdown", closeOthers);
  addEventListener("focusin", closeOthers);
  addEventListener("keydown", onKey);
  // The Back button must not return to an open menu.
  addEventListener("pagehide", () => openMenus().forEach((menu) => (menu.open = false)));
}

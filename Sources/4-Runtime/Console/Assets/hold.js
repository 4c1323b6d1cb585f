// Prevents a refresh from moving an element that the user may be about to click. Each update is tried on
// an invisible copy of the page, and is postponed if it would move, remove or retarget such an element.

import { element } from "./dom.js";

const buttons = "button:not(.arrivals), .button, [type=checkbox]";
const groups = "tbody, .actions";
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
let isTouch = matchMedia("(hover: none) and (pointer: coarse)").matches;
let hasMoved = false;
let focused;

export function watchAim() {
  for (const type of ["pointermove", "pointerdown"]) {
    addEventListener(type, ({ pointerType }) => {
      isTouch = pointerType === "touch";
      hasMoved = true;
    });
  }
  addEventListener("focusin", ({ target }) => (focused = target));
}

function isInView(part) {
  const { top, bottom } = part.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function around(target) {
  if (!target?.closest("main, #strip") || target.closest("#log, .arrivals")) return [];
  const [group, control] = [target.closest(groups), target.closest(`a, ${buttons}`)];
  return [...(group ? all(`tr, ${buttons}`, group) : []), ...(control ? [control] : [])];
}

function pointedAt() {
  // A touch screen has no hover, so a finger may be above any visible row button or menu item.
  if (isTouch) return all(`main :is(td, .menu[open]) :is(${buttons})`).filter(isInView);
  const target = all(":hover").at(-1);
  // Until the pointer moves, its position is left over from the previous page.
  return hasMoved || target?.closest("td.actions") ? around(target) : [];
}

// A wider state badge shifts a row sideways, which matters only for the pointer.
function describe(part, page, isPointedAt) {
  if (!part.isConnected) return "";
  const [box, origin] = [part.getBoundingClientRect(), page.getBoundingClientRect()];
  const target = part.getAttribute("href") ?? part.closest("form")?.getAttribute("action");
  const left = isPointedAt ? Math.round(box.left - origin.left) : 0;
  return [left, Math.round(box.top - origin.top), target].join();
}

// Log lines and time zones are not copied, because there are many and a refresh never changes them.
function copyOf(node, twins) {
  const copy = node.cloneNode();
  twins.set(node, copy);
  if (["lines", "page-zone"].includes(node.id)) return copy;
  for (const child of node.childNodes) copy.append(copyOf(child, twins));
  return copy;
}

// Returns why `change` must be postponed, or undefined if it can be applied. `change` takes a page's root.
export function reasonToHold(change) {
  const aims = [
    ["while rows are selected", all("td.tick :checked")],
    [isTouch ? "to keep buttons in place" : "while you hover", pointedAt(), true],
    ["while an item has focus", focused?.matches(":focus-visible") ? around(focused) : []],
  ].filter(([, parts]) => parts.length);
  if (!aims.length) return undefined;
  const twins = new Map();
  const copies = all("body > :is(header, main)").map((part) => copyOf(part, twins));
  const page = element("div", { className: "trial", inert: true }, ...copies);
  const measure = () =>
    aims.map(([, parts, pointed]) => parts.map((p) => describe(twins.get(p), page, pointed)).join());
  document.body.append(page);
  try {
    const before = measure();
    change(page);
    return aims[measure().findIndex((after, place) => after !== before[place])]?.[0];
  } finally {
    page.remove();
  }
}

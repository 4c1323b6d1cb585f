// Keeps still what somebody may be about to press. A change is tried on an invisible copy of the page,
// and waits if it would move such an element, take it away, or give it another target.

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
  // A finger is not seen before it lands, so it may be above any button of a row.
  if (isTouch) return all(`main td :is(${buttons})`).filter(isInView);
  const target = all(":hover").at(-1);
  // Where the previous page has left the pointer is mostly chance.
  return hasMoved || target?.closest("td.actions") ? around(target) : [];
}

// A wider state shifts a row sideways, which matters only to a pointer.
function describe(part, page, isPointedAt) {
  if (!part.isConnected) return "";
  const [box, origin] = [part.getBoundingClientRect(), page.getBoundingClientRect()];
  const target = part.getAttribute("href") ?? part.closest("form")?.getAttribute("action");
  const left = isPointedAt ? Math.round(box.left - origin.left) : 0;
  return [left, Math.round(box.top - origin.top), target].join();
}

// The lines of a log are many, and no refresh changes them.
function copyOf(node, twins) {
  const copy = node.cloneNode();
  twins.set(node, copy);
  if (node.id !== "lines") for (const child of node.childNodes) copy.append(copyOf(child, twins));
  return copy;
}

// Why `change`, which takes the root of a page, has to wait; undefined if it need not.
export function reasonToHold(change) {
  const aims = [
    ["while rows are ticked", all("td.tick :checked")],
    [isTouch ? "so that no button moves" : "while you point at it", pointedAt(), true],
    ["while it has the focus", focused?.matches(":focus-visible") ? around(focused) : []],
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

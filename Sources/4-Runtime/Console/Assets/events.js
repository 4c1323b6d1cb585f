// Adds new events to the top of the list. They are held back while the list is hovered or focused.

import { element, parse } from "./dom.js";
import { follow } from "./stream.js";
import { localize } from "./time.js";

const stream = document.getElementById("stream");
const body = stream.querySelector("tbody");
const maxRows = 200;
const waiting = element("tbody");
const label = element("span");
const pause = element("button", {}, "Pause");
let isPaused = "still" in document.documentElement.dataset;
let isLost = false;
let held = 0;

function trim(rows) {
  while (rows.childElementCount > maxRows) {
    rows.lastElementChild.remove();
    // Rows were dropped, so the next page no longer follows on from this one.
    if (rows === body) document.getElementById("pager").replaceChildren();
  }
}

function show() {
  const selection = getSelection();
  const isSelected = !selection.isCollapsed && body.contains(selection.anchorNode);
  if (!isPaused && !isSelected && !body.matches(":hover, :focus-within")) {
    body.prepend(...waiting.children);
    trim(body);
    held = 0;
  }
  label.textContent = isLost ? "Reconnecting… " : held ? `${held} new ` : isPaused ? "" : "● Live ";
  pause.textContent = isPaused ? "Resume" : "Pause";
}

pause.onclick = () => {
  isPaused = !isPaused;
  show();
};
document.getElementById("stream-state").append(label, pause);
setInterval(() => held && show(), 500);
follow(stream, {
  receive(markup) {
    const rows = localize(parse(markup));
    held += rows.childElementCount;
    waiting.prepend(rows);
    trim(waiting);
    show();
  },
  onState(news) {
    isLost = news === "lost";
    show();
  },
});

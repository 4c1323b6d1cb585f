// Five boxes and the expression edit each other. What it means is for the node to say.

import { element } from "./dom.js";

const names = ["Minute", "Hour", "Day", "Month", "Weekday"];

export function buildCron(expression) {
  const boxes = names.map(() => element("input", { spellcheck: false, autocapitalize: "off" }));
  // Six fields begin with the seconds, which have no box.
  const split = () => {
    const fields = expression.value.trim().split(/\s+/);
    return fields.length === 6 ? [fields.slice(0, 1), fields.slice(1)] : [[], fields];
  };
  const fill = () => {
    const [, fields] = split();
    boxes.forEach((box, place) => (box.value = fields.length === 5 ? fields[place] : ""));
  };
  for (const box of boxes) {
    box.addEventListener("input", () => {
      const fields = boxes.map(({ value }) => value.replace(/\s/g, "") || "*");
      expression.value = [...split()[0], ...fields].join(" ");
    });
  }
  expression.addEventListener("input", fill);
  fill();
  const labels = names.map((name, place) => element("label", {}, name, boxes[place]));
  expression.parentElement.before(element("div", { className: "cron" }, ...labels));
}

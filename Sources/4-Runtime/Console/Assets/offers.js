// Shows the suggestions for a field as buttons below it.

import { element } from "./dom.js";

const maxShown = 8;
// With more suggestions, a single-value field uses only the browser's own drop-down list.
const maxButtons = 100;

export function showOffers(list) {
  const input = list.previousElementSibling;
  const { separator } = list.dataset;
  const options = [...list.options];
  const chosen = () => {
    const parts = separator ? input.value.split(separator[0]) : [input.value];
    return parts.map((part) => part.trim()).filter(Boolean);
  };
  const toggle = (value) => {
    const others = separator ? chosen().filter((one) => one !== value) : [];
    input.value = (chosen().includes(value) ? others : [...others, value]).join(separator);
    input.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const buttons = options.map(({ value, text }) =>
    element("button", { type: "button", value, onclick: () => toggle(value) }, text || value),
  );
  const more = element("button", { type: "button", className: "plain" });
  const row = element("div", { className: "offers" }, ...buttons, more);
  let limit = maxShown;
  const update = () => {
    const module = input.form.elements.module?.value.trim();
    let count = 0;
    options.forEach((option, place) => {
      option.disabled = (option.dataset.module ?? module) !== module;
      buttons[place].hidden = option.disabled || (count += 1) > limit;
      buttons[place].ariaPressed = chosen().includes(option.value);
    });
    more.hidden = count <= limit;
    more.textContent = `${count - maxShown} more`;
    row.hidden = !count || (!separator && count > maxButtons);
  };
  more.onclick = () => {
    limit = Infinity;
    update();
    buttons.filter(({ hidden }) => !hidden)[maxShown].focus();
  };
  input.form.addEventListener("input", update);
  update();
  list.after(row);
}

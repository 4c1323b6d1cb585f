// Time pickers in the page's zone. Each sends the UTC offset of its own date, not that of today.

import { offsetAt, zone } from "./time.js";

const [minute, day] = [60e3, 86400e3];
const placed = new WeakSet();

// Around a clock change, a repeated time means its first occurrence, and a skipped time moves forward.
function offsetOf(wall) {
  const around = [wall - day, wall + day].map((time) => offsetAt(new Date(time)));
  return around.find((offset) => offsetAt(new Date(wall - offset * minute)) === offset) ?? around[0];
}

function nextMorning() {
  const six = 360 * minute;
  const wall = Math.ceil((Date.now() + offsetAt(new Date()) * minute - six) / day) * day + six;
  return wall - offsetOf(wall) * minute;
}

function place(input) {
  const offset = input.form.elements[`${input.name}.offset`];
  const wall = () => Date.parse(`${input.value}Z`);
  const show = (time = wall() - offset.value * minute) => {
    input.nextElementSibling.textContent = zone();
    if (Number.isNaN(time)) return;
    offset.value = offsetAt(new Date(time));
    input.value = new Date(time + offset.value * minute).toISOString().slice(0, 19);
  };
  const isUntouched = !input.value && offset.value === "";
  show(isUntouched && input.dataset.suggests === "morning" ? nextMorning() : undefined);
  input.addEventListener("input", () => (offset.value = Number.isNaN(wall()) ? 0 : offsetOf(wall())));
  document.addEventListener("zonechange", () => show());
  placed.add(input);
}

// Returns whether any picker has a value.
export function placeMoments(root) {
  const inputs = [...root.querySelectorAll("[type=datetime-local]")];
  inputs.filter((input) => !placed.has(input)).forEach(place);
  return inputs.some(({ value }) => value);
}

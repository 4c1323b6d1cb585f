// The cron builder. Its controls mirror the expression, and change it only when the user operates one.
// The node, not this script, determines what an expression means.

import { element } from "./dom.js";
import { allDays, dayNames, read, write } from "./presets.js";
import { zone } from "./time.js";

const presets = ["Minutes", "Hourly", "Daily", "Weekly", "Monthly", "Custom"];
const boxNames = ["Minute", "Hour", "Day", "Month", "Weekday"];

const number = (min, max, value) => element("input", { type: "number", min, max, value, required: true });
const label = (...children) => element("label", {}, ...children);

function buttons(legend, inputs, names) {
  const labels = inputs.map((input, place) => label(input, element("span", {}, names[place])));
  return element("fieldset", { className: "cron-buttons" }, element("legend", {}, legend), ...labels);
}

class Builder {
  every = number(1, 999, 5);
  minute = number(0, 59, 0);
  time = element("input", { type: "time", value: "02:00", required: true });
  day = element("select", { ariaLabel: "Day of the month" });
  days = allDays.map(() => element("input", { type: "checkbox", checked: true }));
  boxes = boxNames.map(() => element("input", { spellcheck: false, autocapitalize: "off" }));
  hint = element("p", { className: "hint", role: "status" });

  constructor(expression) {
    this.expression = expression;
    this.once = expression.form.elements.at_time;
    this.zone = expression.form.elements.zone;
    for (let day = 1; day <= 31; day += 1) this.day.add(new Option(day));
    this.day.add(new Option("Last", "L"));
    const names = expression.required ? presets : [this.once ? "Once" : "No schedule", ...presets];
    this.radios = names.map((name) => {
      const value = presets.includes(name) ? name.toLowerCase() : "none";
      return element("input", { type: "radio", name: "_repeat", value });
    });
    const boxes = boxNames.map((name, place) => label(name, this.boxes[place]));
    this.parts = new Map([
      [label("Minutes between runs", this.every), ["minutes"]],
      [label("Minutes past the hour", this.minute), ["hourly"]],
      [buttons("Days", this.days, dayNames), ["daily", "weekly"]],
      [label("Day of the month", this.day), ["monthly"]],
      [label("Time", this.time), ["daily", "weekly", "monthly"]],
      [element("div", { className: "cron" }, ...boxes), ["custom"]],
    ]);
    this.root = element("div", { className: "cron-builder" }, buttons("Repeat", this.radios, names));
    this.root.append(...this.parts.keys(), this.hint);
  }

  get preset() {
    return this.radios.find(({ checked }) => checked).value;
  }

  set preset(name) {
    (this.radios.find(({ value }) => value === name) ?? this.radios.at(-1)).checked = true;
  }

  get chosenDays() {
    return allDays.filter((day) => this.days[day - 1].checked);
  }

  set chosenDays(days) {
    this.days.forEach((box, place) => (box.checked = days.includes(place + 1)));
  }

  // An expression with six fields begins with the seconds, which have no input of their own.
  get fields() {
    const fields = this.expression.value.trim().split(/\s+/);
    return fields.length === 6 ? [fields.slice(0, 1), fields.slice(1)] : [[], fields];
  }

  follow() {
    const { preset, days, ...values } = read(this.expression.value.trim());
    this.preset = preset;
    if (days) this.chosenDays = days;
    for (const [name, value] of Object.entries(values)) this[name].value = value;
    this.custom = preset === "custom" ? this.expression.value : undefined;
    this.fillBoxes();
    this.show();
  }

  fillBoxes() {
    const [, fields] = this.fields;
    this.boxes.forEach((box, place) => (box.value = fields.length === 5 ? fields[place] : ""));
  }

  use(control) {
    if (this.boxes.includes(control)) {
      const fields = this.boxes.map(({ value }) => value.replace(/\s/g, "") || "*");
      this.custom = this.expression.value = [...this.fields[0], ...fields].join(" ");
    } else if (this.preset === "custom") {
      // Arrow keys step through the other presets, which must not discard a custom expression.
      this.expression.value = this.custom ?? (this.expression.value || "0 2 * * *");
      this.fillBoxes();
    } else {
      this.settleDays(control);
    }
    this.show();
    if (this.preset === "custom" || this.root.querySelector("input:invalid")) return;
    const [every, minute] = [this.every.valueAsNumber, this.minute.valueAsNumber];
    const [time, day, days] = [this.time.value, this.day.value, this.chosenDays];
    this.expression.value = write({ preset: this.preset, every, minute, time, day, days });
  }

  // The Daily preset is the Weekly preset with all days selected.
  settleDays(control) {
    if (this.days.includes(control)) this.preset = this.chosenDays.length === 7 ? "daily" : "weekly";
    else if (this.preset === "daily") this.chosenDays = allDays;
    else if (control.value === "weekly") this.chosenDays = this.weekly ?? [1];
  }

  show() {
    const { preset, chosenDays, expression } = this;
    if (preset === "weekly") this.weekly = chosenDays;
    for (const [part, shownBy] of this.parts) {
      // An interval does not have five fields, and editing one of the inputs would replace it.
      const isMacro = preset === "custom" && expression.value.trim().startsWith("@");
      part.hidden = isMacro || !shownBy.includes(preset);
      for (const input of part.querySelectorAll("input")) input.disabled = part.hidden;
    }
    const problem = preset === "weekly" && !chosenDays.length ? "Choose at least one day." : "";
    const isLate = preset === "monthly" && this.day.value > 28;
    this.days[0].setCustomValidity(problem);
    this.hint.textContent = isLate ? "Shorter months are skipped. “Last” runs every month." : problem;
    if (this.once) {
      const field = this.once.closest(".field");
      // The time must not be sent together with an expression. It is restored when Once is selected again.
      if (field.hidden !== (preset !== "none")) {
        field.hidden = !field.hidden;
        [this.once.value, this.onceValue] = [this.onceValue ?? "", this.once.value];
      }
    }
    if (this.zone && !this.hasSuggested && (preset !== "none" || this.once)) {
      this.zone.value ||= zone();
      this.hasSuggested = true;
    }
  }
}

export function buildCron(expression) {
  const builder = new Builder(expression);
  const storedZone = builder.zone?.value;
  builder.follow();
  builder.root.addEventListener("input", ({ target }) => builder.use(target));
  expression.addEventListener("input", () => builder.follow());
  expression.closest(".field").before(builder.root);
  // The preview still uses UTC. The event is deferred, because the form adds its listener later.
  if (builder.zone?.value === storedZone) return;
  queueMicrotask(() => builder.zone.dispatchEvent(new Event("input", { bubbles: true })));
}

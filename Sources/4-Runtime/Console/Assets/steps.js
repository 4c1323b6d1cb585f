// Enhances the step editor. The node still edits the list of steps, but the page is not reloaded.

import { announce, element, patchChildren } from "./dom.js";

const nameOf = (card) => card.querySelector("[data-part=name] input").value.trim();
const needsField = (card) => card.querySelector("[data-part=needs] input");
const needsOf = (card) => needsField(card).value.split(/[\s,]+/).filter(Boolean);
const cards = () => [...document.querySelectorAll(".step-card")];
// With more steps, their names are typed instead.
const maxButtons = 24;

// Shows the other steps as buttons below each "Depends on" field.
function offerNeeds() {
  const all = cards();
  const names = all.length > maxButtons ? [] : [...new Set(all.map(nameOf).filter(Boolean))];
  for (const card of all) {
    const buttons = names
      .filter((name) => name !== nameOf(card))
      .map((name) => {
        const button = element("button", { type: "button", value: name }, name);
        button.dataset.key = name;
        button.ariaPressed = needsOf(card).includes(name);
        return button;
      });
    const fresh = element("div", { className: "offers" }, ...buttons);
    const row = card.querySelector(".offers");
    if (row) patchChildren(row, fresh);
    else needsField(card).after(fresh);
  }
}

function toggleNeed(card, name) {
  const others = needsOf(card).filter((one) => one !== name);
  needsField(card).value = (needsOf(card).includes(name) ? others : [...others, name]).join(", ");
  needsField(card).dispatchEvent(new Event("input", { bubbles: true }));
}

// Shows the effect of a rename in the other cards. The node would make the same change.
function followRename(card) {
  const shown = card.querySelector("[name$='.shown']");
  const [old, name] = [shown.value, nameOf(card)];
  if (!name) return;
  shown.value = name;
  if (!old || cards().map(nameOf).includes(old)) return;
  for (const other of cards()) {
    const renamed = needsOf(other).map((need) => (need === old ? name : need));
    if (needsOf(other).includes(old)) needsField(other).value = renamed.join(", ");
    const list = other.querySelector("[data-part=for_each] input");
    const [, root, step, ...rest] = list.value.trim().split("/");
    if (["results", "outputs"].includes(root) && step === old) list.value = ["", root, name, ...rest].join("/");
    const undoes = other.querySelector("[data-part=undoes] input");
    if (!["none", "all"].includes(undoes.value)) {
      undoes.value = undoes.value.replace(/[^\s,]+/g, (one) => (one === old ? name : one));
    }
    for (const field of other.querySelectorAll("[data-part=condition] input, [data-part=inputs] textarea")) {
      field.value = field.value.replace(/"[^"]*"|'[^']*'|\w[\w.-]*/g, (word) => {
        const path = word.split(".");
        if (["results", "outputs"].includes(path[0]) && path[1] === old) path[1] = name;
        return path.join(".");
      });
    }
  }
  offerNeeds();
}

// A cleanup step without dependencies covers the whole flow, so it drops the one that "Add step" set.
function followWhen(card, isCleanup) {
  const needs = needsField(card);
  if (card.querySelector("[name$='.stored']").value || !["", needs.defaultValue].includes(needs.value)) return;
  needs.value = isCleanup ? "" : needs.defaultValue;
  offerNeeds();
}

// Copies the errors of a preview into the cards, without touching what the user is typing.
export function showStepProblems(page) {
  for (const fresh of page.querySelectorAll("#steps-problem, .step-order, .step-title, .step-card [id$=-about]")) {
    const old = document.getElementById(fresh.id);
    if (!old) continue;
    const isWrong = Boolean(fresh.querySelector(".problem"));
    patchChildren(old, fresh);
    const control = fresh.id.endsWith("-about") && document.getElementById(fresh.id.slice(0, -6));
    if (control) control.ariaInvalid = isWrong ? "true" : null;
    if (isWrong) for (const fold of ["details", ".step-card"]) old.closest(fold)?.toggleAttribute("open", true);
  }
  const box = document.querySelector(`#step-graph [href="#${document.activeElement.closest(".step-card")?.id}"]`);
  box?.closest(".flow").scrollTo({ left: box.getCTM().e - 200 });
}

// `redraw` sends a button's action, and returns the new editor.
export function enhanceSteps(form, redraw) {
  async function press(button) {
    const fresh = await redraw(button.value);
    // An ordinary submission shows why the request failed, and keeps the input.
    if (!fresh) return form.requestSubmit(button);
    offerNeeds();
    const card = document.getElementById(`step-${button.dataset.step}`) ?? fresh;
    if (!button.value.startsWith("remove")) card.open = true;
    const [action] = button.value.split(" ");
    const again = ["up", "down"].includes(action) && card.querySelector(`[value^="${action} "]`);
    (again || card.querySelector(card.open ? "[data-part=name] input" : "summary, [data-step]")).focus();
    announce({ add: "Step added.", remove: "Step removed." }[action] ?? "Step moved.");
  }
  form.addEventListener("click", (event) => {
    const { target } = event;
    if (target.closest(".step-card .offers button")) {
      toggleNeed(target.closest(".step-card"), target.value);
    }
    const box = target.closest("#step-graph a");
    if (box) form.querySelector(box.getAttribute("href")).open = true;
    if (!target.matches("#steps [data-step]")) return;
    event.preventDefault();
    press(target);
  });
  form.addEventListener("input", ({ target }) => target.closest(".step-card") && offerNeeds());
  form.addEventListener("change", ({ target }) => {
    if (target.matches("[data-part=when] select")) followWhen(target.closest(".step-card"), target.value);
    if (target.matches("[data-part=name] input")) followRename(target.closest(".step-card"));
  });
  offerNeeds();
}

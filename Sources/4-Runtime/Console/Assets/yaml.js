// Enhances the YAML editor with line numbers that follow the text, indentation, and links to lines.

import { element } from "./dom.js";

const area = document.getElementById("yaml");
const gutter = document.getElementById("gutter");
const [minLines, maxLines] = [20, 10000];

function number() {
  area.rows = Math.min(Math.max(area.value.split("\n").length, minLines), maxLines);
  while (gutter.childElementCount > area.rows) gutter.lastChild.remove();
  for (let line = gutter.childElementCount + 1; line <= area.rows; line += 1) {
    gutter.append(element("span", { id: `line-${line}` }, String(line)));
  }
  area.scrollTop = 0;
}

function goToLine(event) {
  const line = Number(event.target.closest("a")?.getAttribute("href").match(/^#line-(\d+)$/)?.[1]);
  if (!line) return;
  event.preventDefault();
  const lines = area.value.split("\n").slice(0, line);
  const end = lines.join("\n").length;
  area.focus({ preventScroll: true });
  area.setSelectionRange(end - lines.at(-1).trimStart().length, end);
  document.getElementById(`line-${line}`)?.scrollIntoView({ block: "center" });
}

// Enter keeps the line's indentation. Tab is left alone, so that the keyboard can leave the field.
function indent(event) {
  if (event.key !== "Enter" || event.isComposing) return;
  const line = area.value.slice(0, area.selectionStart).split("\n").at(-1);
  const spaces = " ".repeat(line.match(/^ *(- )?/)[0].length);
  // Unlike a change of the value, this command can be undone.
  if (document.execCommand("insertText", false, `\n${spaces}`)) event.preventDefault();
}

// Marks the line of a preview's error. While the text cannot be read, the last graph stays in view.
export function showLines(fresh) {
  const problem = fresh.querySelector("#yaml-problem");
  const graph = document.getElementById("step-graph");
  if (problem && graph && !fresh.querySelector("#step-graph")) problem.after(graph.cloneNode(true));
  const wrong = problem?.querySelector("[href^='#line-']")?.getAttribute("href");
  gutter.querySelector(".failed")?.classList.remove("failed");
  if (wrong) gutter.querySelector(wrong)?.classList.add("failed");
  area.ariaInvalid = problem ? "true" : null;
}

if (area) {
  let isLeaving = false;
  area.addEventListener("input", number);
  area.addEventListener("keydown", indent);
  area.form.addEventListener("click", goToLine);
  area.form.addEventListener("click", ({ target }) => (isLeaving = target.matches("[data-discard]")));
  area.form.addEventListener("submit", () => (isLeaving = true));
  // After a rejected save, the page itself contains unsaved text.
  const isUnsaved = () => area.value !== area.defaultValue || area.form.querySelector("[role=alert]");
  addEventListener("beforeunload", (event) => !isLeaving && isUnsaved() && event.preventDefault());
  number();
}

// Row selection: the select-all checkbox, ranges with Shift, and the count beside the actions.

const boxesOf = (table) => [...table.querySelectorAll("td.tick input")];
let last;

export function countTicks() {
  for (const output of document.querySelectorAll(".ticks output")) {
    const table = output.closest(".table");
    const boxes = boxesOf(table);
    const count = boxes.filter((box) => box.checked).length;
    const head = table.querySelector("th.tick input");
    head.checked = count > 0 && count === boxes.length;
    head.indeterminate = count > 0 && count < boxes.length;
    if (output.value !== `${count} selected`) output.value = `${count} selected`;
  }
}

export function listenToTicks() {
  addEventListener("pageshow", countTicks);
  addEventListener("click", ({ target, shiftKey }) => {
    if (!target.matches(".tick input")) return;
    let boxes = boxesOf(target.closest(".table"));
    if (target.closest("td")) {
      const other = shiftKey && boxes.includes(last) ? last : target;
      const ends = [boxes.indexOf(target), boxes.indexOf(other)];
      boxes = boxes.slice(Math.min(...ends), Math.max(...ends) + 1);
      last = target;
    }
    for (const box of boxes) box.checked = target.checked;
    countTicks();
  });
}

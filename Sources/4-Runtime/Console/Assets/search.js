// The controls above executions, events and log searches: times in the page's zone, and suggestions of jobs.

import { element } from "./dom.js";
import { placeMoments } from "./moments.js";
import { offsetAt } from "./time.js";

const form = document.querySelector(".search-bar");
const { job, time, filter } = form.elements;

placeMoments(form);

// Keep unused controls out of the URL.
form.addEventListener("formdata", ({ formData }) => {
  if (!filter) return;
  const [, day, clock = "00:00"] = filter.value.match(/(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d))?/) ?? [];
  const wall = day ? Date.parse(`${day}T${clock}Z`) : NaN;
  formData.set("filter.offset", Number.isNaN(wall) ? "" : offsetAt(wall - offsetAt(wall) * 60e3));
  for (const [name, value] of [...formData]) {
    if (!value || (time.value !== "between" && /^(from|until)/.test(name))) formData.delete(name);
  }
});

let timer;
async function suggest() {
  const module = form.elements.module?.value ?? document.getElementById("module-switch")?.dataset.module;
  const query = new URLSearchParams({ q: job.value, module: module ?? "" });
  try {
    const response = await fetch(`${job.list.dataset.from}?${query}`);
    const names = response.ok && !response.redirected ? (await response.text()).split("\n") : [];
    if (job.value !== query.get("q")) return;
    job.list.replaceChildren(...names.filter(Boolean).map((value) => element("option", { value })));
  } catch {
    // Suggestions are optional, because the user can still type a name.
  }
}
job?.addEventListener("focus", suggest);
job?.addEventListener("input", () => {
  clearTimeout(timer);
  timer = setTimeout(suggest, 150);
});

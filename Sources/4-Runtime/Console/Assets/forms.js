// Enhances forms with a live preview, times in the page's zone, and uploads.

import { buildCron } from "./cron.js";
import { element, parse, patch } from "./dom.js";
import { keepDraft } from "./draft.js";
import { placeMoments } from "./moments.js";
import { showOffers } from "./offers.js";
import { enhanceSteps, showStepProblems } from "./steps.js";
import { localize, zone } from "./time.js";
import { showLines } from "./yaml.js";

const form = document.querySelector("[data-form]");
let timer;
let latest = 0;

async function post(purpose, body = new URLSearchParams(new FormData(form))) {
  body.set("_preview", purpose);
  for (const { name } of form.querySelectorAll("[data-secret]")) body.delete(name);
  return (await fetch(form.getAttribute("action"), { method: "POST", body })).text();
}

async function preview() {
  const number = (latest += 1);
  try {
    const page = localize(parse(await post("1")));
    const fresh = page.getElementById("derived");
    if (!fresh || number !== latest) return;
    if (form.elements.yaml) showLines(fresh);
    patch(document.getElementById("derived"), fresh);
    showStepProblems(page);
  } catch {
    // The preview is optional. Submitting the form reports the error.
  }
}

// Has the node render a part of the form again. Returns the new part, or nothing after an error.
async function redraw(selector, purpose, body) {
  const old = form.querySelector(selector);
  const request = (old.request = post(purpose, body).catch(() => ""));
  // Anything typed before the response arrives would be lost.
  old.inert = true;
  const fresh = parse(await request).querySelector(selector);
  if (old.request !== request) return;
  old.inert = false;
  if (fresh) old.replaceWith(fresh);
  form.dispatchEvent(new Event("input", { bubbles: true }));
  return fresh;
}

async function editParameters(event) {
  if (!event.target.matches("#parameters button[name]")) return;
  event.preventDefault();
  const fresh = await redraw("#parameters", event.target.value);
  if (!fresh) return form.requestSubmit(event.target);
  const isNew = event.target.value.endsWith("new");
  [...fresh.querySelectorAll(isNew ? "[name$='.name']" : "button")].at(-1).focus();
}

// Shows the parameters of the job that the user has chosen for a new schedule.
function followJob({ target }) {
  const selector = "[data-key='Parameters and payload']";
  if (target.name !== "job" || !form.querySelector(selector)) return;
  const others = [...new FormData(form)].filter(([name]) => !name.startsWith("payload/"));
  redraw(selector, "1", new URLSearchParams(others));
}

// A parameter with one line of text behaves like an <input>. Shift+Enter adds a line.
function submitOnEnter(event) {
  const { target, key, shiftKey, isComposing } = event;
  if (key !== "Enter" || shiftKey || isComposing) return;
  if (!target.matches("[name^='payload/'][rows='1']") || target.value.includes("\n")) return;
  event.preventDefault();
  form.requestSubmit();
}

async function upload(input) {
  const [file] = input.files;
  const output = input.nextElementSibling;
  const fill = (fields) => {
    for (const name of ["bundle", "manifest"]) form.elements[name].value = fields[name] ?? "";
  };
  fill({});
  output.className = "";
  output.value = file ? "Uploading…" : "";
  let answer = {};
  try {
    if (file) answer = await (await fetch(input.dataset.upload, { method: "POST", body: file })).json();
  } catch {
    answer = { error: "upload failed: check that you are signed in and the file is at most 64 MiB" };
  }
  if (file !== input.files[0]) return;
  output.className = answer.error ? "wrong" : "";
  output.value = answer.error ? `${file.name}: ${answer.error}` : "";
  fill(answer);
  preview();
}

if (document.getElementById("steps")) {
  // Without storage, the form works but keeps no draft.
  await keepDraft(form, async (body) => localize(parse(await post("draft", body)))).catch(() => {});
}
form.addEventListener("click", editParameters);
form.addEventListener("change", followJob);
form.addEventListener("keydown", submitOnEnter);
form.querySelectorAll("[data-cron]").forEach(buildCron);
form.querySelectorAll("datalist[data-separator]:not(#step-jobs)").forEach(showOffers);
if (document.getElementById("steps")) {
  enhanceSteps(form, (action) => {
    // A preview that is under way describes the cards in their old order.
    clearTimeout(timer);
    latest += 1;
    return redraw("#steps", action);
  });
}
if (placeMoments(form)) preview();
for (const input of form.querySelectorAll("[data-suggests=zones]")) {
  const zones = new Set([zone(), "UTC", ...Intl.supportedValuesOf("timeZone")]);
  const options = [...zones].map((value) => element("option", { value }));
  input.after(element("datalist", { id: "zones" }, ...options));
  input.setAttribute("list", "zones");
}
form.addEventListener("input", ({ target }) => {
  clearTimeout(timer);
  if (target.dataset.upload) upload(target);
  else timer = setTimeout(preview, 200);
});
// A link in the preview opens another tab, so that the form keeps its input.
form.addEventListener("click", ({ target }) => target.closest(".preview .callout a")?.setAttribute("target", "_blank"));
form.addEventListener("submit", () => clearTimeout(timer));
// The browser cannot point at a missing value inside a closed group, and would silently refuse to submit.
form.addEventListener("invalid", ({ target }) => {
  for (let fold = target.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
}, true);
form.querySelector("[aria-invalid]")?.focus();

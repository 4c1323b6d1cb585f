// Enhances forms with a live preview, times in the page's zone, and uploads.

import { buildCron } from "./cron.js";
import { element, parse, patch } from "./dom.js";
import { placeMoments } from "./moments.js";
import { showOffers } from "./offers.js";
import { enhanceSteps, showStepProblems } from "./steps.js";
import { localize, zone } from "./time.js";

const form = document.querySelector("[data-form]");
let timer;
let latest = 0;

async function post(purpose) {
  const body = new URLSearchParams(new FormData(form));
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
    patch(document.getElementById("derived"), fresh);
    showStepProblems(page);
  } catch {
    // The preview is optional. Submitting the form reports the error.
  }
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

form.querySelectorAll("[data-cron]").forEach(buildCron);
form.querySelectorAll("datalist[data-separator]:not(#step-jobs)").forEach(showOffers);
if (document.getElementById("steps")) {
  enhanceSteps(form, (action) => {
    // A preview that is under way describes the cards in their old order.
    clearTimeout(timer);
    latest += 1;
    return post(action);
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
form.querySelector("[aria-invalid]")?.focus();

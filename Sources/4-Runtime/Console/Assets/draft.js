// Keeps the unsaved input of a flow's form for as long as the browser's tab is open.

import { element } from "./dom.js";

const key = `draft ${location.pathname}`;
// Browsers may write session storage to disk. `***` stands for a value that the node has hidden.
const word = "(pass(word|wd|phrase)?|pwd|secret|token|key)";
const lead = `${word}["']?\\s*[=:]|--[\\w-]*${word} |bearer |basic |://[^\\s/:]*:(?=\\S*@)`;
const password = new RegExp(`(${lead})[\\s"']*(?!\\*{3})[^\\s"'$]|PRIVATE KEY|writeOnly|"password"\\s*[,}]`, "i");

function isSecret({ name, type, value, form }) {
  if (!value || type === "hidden" || name.endsWith("secrets")) return false;
  const label = name.endsWith(".default") ? form.elements[name.replace(/default$/, "name")].value : "";
  return type === "password" || password.test(`${label}=${value}`);
}

function save(form) {
  if (!form.querySelector(".step-card")) return sessionStorage.removeItem(key);
  const [body, omitted] = [new URLSearchParams(new FormData(form)), []];
  for (const control of [...form.elements].filter(isSecret)) {
    // Without its fingerprint, a field returns to its stored value.
    for (const prefix of ["", "_was."]) body.delete(prefix + control.name);
    const group = control.closest("[role=group]")?.ariaLabel;
    omitted.push(`“${control.labels[0].textContent}”${group ? ` in ${group}` : ""}`);
  }
  sessionStorage.setItem(key, JSON.stringify({ body: String(body), omitted }));
}

// `render` returns the page for some input. The node merges it with what others have saved since.
export async function keepDraft(form, render) {
  const draft = JSON.parse(sessionStorage.getItem(key));
  // The document receives an event last, when the other scripts have updated their fields.
  for (const type of ["input", "change"]) {
    document.addEventListener(type, ({ target }) => form.contains(target) && save(form));
  }
  form.addEventListener("submit", () => sessionStorage.removeItem(key));
  if (form.querySelector("[role=alert]")) return save(form);
  const fresh = draft && (await render(new URLSearchParams(draft.body))).querySelector("form:has(#steps)");
  if (!fresh) return;
  form.replaceChildren(...fresh.childNodes);
  const onclick = () => sessionStorage.removeItem(key);
  const discard = element("a", { className: "button", href: form.getAttribute("action"), onclick }, "Discard draft");
  const lost = draft.omitted.join(", ");
  const text = `Your unsaved draft was restored.${lost && ` A draft keeps no passwords, so enter ${lost} again.`}`;
  const look = { className: `callout ${lost ? "warning" : "running"}`, role: "status" };
  form.querySelector("h1").after(element("div", look, element("div", {}, text), discard));
}

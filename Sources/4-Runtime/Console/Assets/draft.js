// Keeps the unsaved input of a flow's form for as long as the browser's tab is open.

import { base } from "./base.js";
import { element } from "./dom.js";

const key = `draft ${location.pathname}`;
let revision = 0;
// A draft omits what looks like a password. `***` stands for a value that the node has hidden.
const word = "(pass(word|wd|phrase)?|pwd|secret|token|key)";
const lead = `${word}["']?\\s*[=:]|--[\\w-]*${word} |bearer |basic |://[^\\s/:]*:(?=\\S*@)`;
const password = new RegExp(`(${lead})[\\s"']*(?!\\*{3})[^\\s"'$]|PRIVATE KEY|writeOnly|"password"\\s*[,}]`, "i");

function isSecret({ name, type, value, form }) {
  if (!value || type === "hidden" || name.endsWith("secrets")) return false;
  const label = name.endsWith(".default") ? form.elements[name.replace(/default$/, "name")].value : "";
  return type === "password" || password.test(`${label}=${value}`);
}

const toText = (bytes) => btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(""));
const toBytes = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
const random = (length) => toText(crypto.getRandomValues(new Uint8Array(length)));

// Any field may hold a password, and browsers leave session storage on disk. A draft is therefore
// encrypted, and its key is a cookie that ends with the browser's session.
async function crypt(operation, iv, data) {
  const secret = document.cookie.match(/\bcarillon-draft=([\w+/]{43}=)/)?.[1] ?? random(32);
  document.cookie = `carillon-draft=${secret}; Path=${base || "/"}; SameSite=Strict`;
  const cipher = await crypto.subtle.importKey("raw", toBytes(secret), "AES-GCM", false, [operation]);
  return crypto.subtle[operation]({ name: "AES-GCM", iv: toBytes(iv) }, cipher, data);
}

function forget() {
  revision += 1;
  sessionStorage.removeItem(key);
}

async function load() {
  const [iv, data] = sessionStorage.getItem(key)?.split(" ") ?? [];
  return data && JSON.parse(new TextDecoder().decode(await crypt("decrypt", iv, toBytes(data))));
}

async function save(form) {
  if (!form.querySelector(".step-card")) return forget();
  const current = (revision += 1);
  const [body, omitted] = [new URLSearchParams(new FormData(form)), []];
  for (const control of [...form.elements].filter(isSecret)) {
    // Without its fingerprint, a field returns to its stored value.
    for (const prefix of ["", "_was."]) body.delete(prefix + control.name);
    const group = control.closest(".step-card, [role=group]")?.ariaLabel;
    omitted.push(`“${control.labels[0].textContent}”${group ? ` in ${group}` : ""}`);
  }
  const iv = random(12);
  const data = await crypt("encrypt", iv, new TextEncoder().encode(JSON.stringify({ body: String(body), omitted })));
  if (current === revision) sessionStorage.setItem(key, `${iv} ${toText(data)}`);
}

// `render` returns the page for some input. The node merges it with what others have saved since.
export async function keepDraft(form, render) {
  if (!isSecureContext) return;
  const draft = await load().catch(forget);
  // The document receives an event last, when the other scripts have updated their fields.
  for (const type of ["input", "change"]) {
    document.addEventListener(type, ({ target }) => form.contains(target) && save(form));
  }
  form.addEventListener("submit", forget);
  form.addEventListener("click", ({ target }) => target.matches("[data-discard]") && forget());
  if (form.querySelector("[role=alert]")) return save(form);
  const fresh = draft && (await render(new URLSearchParams(draft.body))).querySelector("form:has(#steps)");
  if (!fresh) return;
  form.replaceChildren(...fresh.childNodes);
  const discard = element("a", { className: "button", href: form.getAttribute("action"), onclick: forget }, "Discard draft");
  const lost = draft.omitted.join(", ");
  const text = `Your unsaved draft was restored.${lost && ` A draft keeps no passwords, so enter ${lost} again.`}`;
  const look = { className: `callout ${lost ? "warning" : "running"}`, role: "status" };
  form.querySelector("h1").after(element("div", look, element("div", {}, text), discard));
}

// DOM helpers. This is the only place where markup from the node is parsed.

// Every string that reaches this policy comes from the node's HTML type, which escapes what users typed.
const policy = window.trustedTypes?.createPolicy("carillon", { createHTML: (markup) => markup });

export function parse(markup) {
  const template = document.createElement("template");
  template.innerHTML = policy ? policy.createHTML(markup) : markup;
  return template.content;
}

export function element(tag, properties = {}, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

export const sleep = (milliseconds) => new Promise((wake) => setTimeout(wake, milliseconds));

export function announce(text) {
  document.getElementById("announcer").textContent = text;
}

export const keyOf = (node) => node.dataset?.key ?? (node.id || undefined);

// Updates `old` to match `fresh` by changing only what differs, so that focus and selection survive.
// `intercept` can handle an element itself by returning true.
export function patch(old, fresh, intercept) {
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue;
    return;
  }
  if (old.hasAttribute("data-keep") || intercept?.(old, fresh) || old.isEqualNode(fresh)) return;
  for (const { name } of [...old.attributes]) {
    // The user decides whether a collapsible section is open.
    if (name !== "open" && !fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (name !== "open" && old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  patchChildren(old, fresh, intercept);
}

export function patchChildren(old, fresh, intercept) {
  const wanted = new Set([...fresh.childNodes].map(keyOf));
  const keyed = new Map();
  for (const child of [...old.childNodes]) {
    const key = keyOf(child);
    if (key === undefined) continue;
    if (wanted.has(key)) keyed.set(key, child);
    else child.remove();
  }
  let next = old.firstChild;
  for (const child of [...fresh.childNodes]) {
    const key = keyOf(child);
    let match = keyed.get(key);
    keyed.delete(key);
    if (key === undefined && next && keyOf(next) === undefined) match = next;
    // Moving an element resets its focus and scroll position, so remove the nodes before it instead.
    while (match && next && next !== match && keyOf(next) === undefined) {
      const passed = next;
      next = next.nextSibling;
      passed.remove();
    }
    if (match?.nodeName !== child.nodeName) {
      old.insertBefore(child, next);
      continue;
    }
    if (match === next) next = next.nextSibling;
    else old.insertBefore(match, next);
    patch(match, child, intercept);
  }
  while (next) {
    const passed = next;
    next = next.nextSibling;
    passed.remove();
  }
}

"use strict";
// A handler that has used its signal may return with unfinished work. Copying or printing the signal is not a use.
const { inspect } = require("node:util");

/** @type {WeakSet<object>} */
const used = new WeakSet();
const original = AbortSignal.prototype;
const watched = Object.create(original, { [inspect.custom]: { value: () => "[AbortSignal]" } });
// In newer releases of Node.js, `AbortSignal.any` reads no public property, but asks whether a signal is a timeout.
const internal = Object.getOwnPropertySymbols(AbortSignal.timeout(0)).filter((one) => one.description === "kTimeout");
for (const name of ["aborted", "reason", "throwIfAborted", "addEventListener", "onabort", ...internal]) {
  Object.defineProperty(watched, name, {
    get() {
      used.add(this);
      return Reflect.get(original, name, this);
    },
    set(value) {
      used.add(this);
      Reflect.set(original, name, value, this);
    },
  });
}

/** Returns a real signal that follows the given one, and a test of whether it was used. @param {AbortSignal} source */
function watchSignal(source) {
  const controller = new AbortController();
  const signal = /** @type {AbortSignal} */ (Object.setPrototypeOf(controller.signal, watched));
  function abort() {
    const wasUsed = used.has(signal);
    controller.abort(source.reason);
    if (!wasUsed) used.delete(signal); // Node.js itself reads the signal while it aborts.
  }
  if (source.aborted) abort();
  else source.addEventListener("abort", abort);
  return { signal, isUsed: () => used.has(signal) };
}

module.exports = { watchSignal };

"use strict";
// Handlers of the form `(job, done)`, as other job queues have them.
const { isPromise } = require("node:util").types;

const TOKEN = /\/\*.*?\*\/|\/\/[^\n]*|(["'`])(?:\\.|(?!\1)[^\\])*\1|[\w$]+|\S/gs;
/** A bundler adds digits to a name that is taken. */
const CALLBACK_NAME = /^(done|cb|callback)\d*$/;

/** Whether the handler names its second parameter like a callback, and uses it. @param {Function} handler */
function takesCallback(handler) {
  if (handler.length < 2) return false;
  const source = Function.prototype.toString.call(handler);
  const tokens = (source.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
  let depth = 0;
  const comma = tokens.findIndex((token) => {
    depth += Number("([{".includes(token)) - Number(")]}".includes(token));
    return depth === 1 && token === ",";
  });
  const name = tokens[comma + 1];
  return CALLBACK_NAME.test(name) && source.split(new RegExp(`\\b${name}\\b`)).length > 2;
}

/**
 * Returns a handler whose outcome is what the given one passes to its callback, or else its promise's value.
 * @template Input
 * @param {(input: Input, done: (error?: unknown, result?: unknown) => void) => unknown} handler
 */
const promisified = (handler) => async (/** @type {Input} */ input) => {
  /** @type {(error?: unknown, result?: unknown) => void} */
  let done = () => {};
  const called = new Promise((resolve, reject) => {
    done = (error, result) => (error ? reject(error) : resolve(result));
  });
  called.catch(() => {}); // The handler may still be running.
  const returned = handler(input, done);
  const value = isPromise(returned) ? await returned : undefined;
  return value === undefined ? called : Promise.race([called, value]);
};

module.exports = { takesCallback, promisified };

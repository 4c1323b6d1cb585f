"use strict";
// JSON that keeps a value or throws, where the built-in functions would silently change it.
const { randomUUID } = require("node:crypto");
const { isDate } = require("node:util").types;

const MAY_OVERFLOW = /\d{16}|\d[eE]\+?\d{3}/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * @param {unknown} value
 * @param {string} what The value's name in an error message.
 * @param {boolean} isSorted Whether equal objects must give the same text.
 */
function stringify(value, what, isSorted = false) {
  const ancestors = new Set();

  /** @param {any} given @param {string} path @returns {string} */
  function write(given, path) {
    const isConverted = typeof given?.toJSON === "function" && !ArrayBuffer.isView(given);
    const item = isConverted ? given.toJSON() : given;
    let kind = ancestors.has(given) ? "a circular reference" : unfitKind(item);
    if (item === null && isDate(given)) kind = "an invalid date";
    if (kind) throw new TypeError(`${what} is not JSON serializable: ${path || "it"} is ${kind}`);
    if (typeof item !== "object" || item === null) return scalar(item);
    ancestors.add(given);
    const text = Array.isArray(item)
      ? `[${Array.from(item, (one, index) => write(one, `${path}/${index}`))}]`
      : `{${keysOf(item).map((key) => `${JSON.stringify(key)}:${write(item[key], `${path}/${key}`)}`)}}`;
    ancestors.delete(given);
    return text;
  }

  /** An omitted member still reads as undefined. @param {any} item */
  function keysOf(item) {
    const keys = Object.keys(item).filter((key) => item[key] !== undefined);
    return isSorted ? keys.sort() : keys;
  }

  return write(value, "");
}

/** @param {unknown} item */
function scalar(item) {
  if (typeof item === "bigint") return String(item);
  if (Object.is(item, -0)) return "-0.0";
  // Without an exponent, the receiver would read the rounded digits as an exact integer.
  if (typeof item === "number" && Math.abs(item) > Number.MAX_SAFE_INTEGER) return item.toExponential();
  return JSON.stringify(item);
}

/** Names the kind of a value that JSON cannot hold. @param {unknown} item */
function unfitKind(item) {
  if (item === undefined || (typeof item === "number" && !Number.isFinite(item))) return String(item);
  if (typeof item === "function" || typeof item === "symbol") return `a ${typeof item}`;
  if (typeof item !== "object" || item === null || Array.isArray(item)) return "";
  const tag = Object.prototype.toString.call(item).slice(8, -1);
  if (tag === "Promise") return "a promise: await it";
  if (tag !== "Object") return `of type ${tag}: convert it to an object, an array or a string`;
  const prototype = Object.getPrototypeOf(item);
  const isOpaque = prototype && Object.getPrototypeOf(prototype) && Object.keys(item).length === 0;
  return isOpaque ? "an instance without public fields: give its class a toJSON method" : "";
}

/** An integer that a number cannot hold becomes a bigint. @param {string} text @returns {any} */
function parse(text) {
  const value = JSON.parse(text);
  if (!MAY_OVERFLOW.test(text)) return value;
  // Before Node.js 21, a reviver cannot see a number's digits, so they pass through a marked string.
  const mark = randomUUID();
  const marked = text.replace(STRING_OR_NUMBER, (token) => {
    if (/^-?\d+$/.test(token)) return Number.isSafeInteger(Number(token)) ? token : `"${mark}${token}"`;
    if (token[0] === '"' || Number.isFinite(Number(token))) return token;
    throw new RangeError(`the number ${token.slice(0, 40)} is too large for JavaScript`);
  });
  if (marked === text) return value;
  return JSON.parse(marked, (_, item) =>
    typeof item === "string" && item.startsWith(mark) ? BigInt(item.slice(mark.length)) : item,
  );
}

/**
 * Returns the value of a payload or a result, or a Buffer if it is not JSON.
 * @param {Uint8Array | undefined} bytes
 * @param {string} [contentType]
 * @param {unknown} [empty] The value if there is no content.
 * @returns {any}
 */
function contentOf(bytes, contentType, empty) {
  if (contentType && contentType !== "application/json") return Buffer.from(bytes ?? []);
  return bytes?.length ? parse(Buffer.from(bytes).toString()) : empty;
}

module.exports = { stringify, parse, contentOf };

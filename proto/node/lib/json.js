"use strict";
// JSON that keeps a value or throws, where the built-in functions would silently change it.
const { randomUUID } = require("node:crypto");
const { isBoxedPrimitive, isDate, isMap, isNativeError, isPromise, isSet } = require("node:util").types;

/** The cluster rejects JSON whose arrays and objects are nested more deeply. */
const MAX_DEPTH = 64;
const LONE_SURROGATE = /\p{Surrogate}/gu;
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

/**
 * Like `JSON.stringify`, but throws if a part other than a method would be lost or distorted.
 * @param {unknown} value
 * @param {(bytes: Uint8Array) => boolean} hasSecret Checks bytes, because they are written as numbers.
 */
function stringifyResult(value, hasSecret) {
  const ancestors = new Set();
  const wellFormed = (/** @type {string} */ text) => JSON.stringify(text.replace(LONE_SURROGATE, "\ufffd"));

  /** @param {any} given @param {string} key @param {string} path @returns {string | undefined} */
  function write(given, key, path) {
    let item = typeof given?.toJSON === "function" ? given.toJSON(key) : given;
    if (isBoxedPrimitive(item)) item = /** @type {object} */ (item).valueOf();
    const isCode = typeof item === "function" || typeof item === "symbol";
    if (item === undefined || (isCode && path)) return undefined;
    let kind = item === null && isDate(given) ? "an invalid date" : isCode ? unfitKind(item) : lossyKind(item);
    if (ancestors.has(given)) kind = "a circular reference";
    if (given instanceof Uint8Array && hasSecret(given)) kind = "binary data with a secret";
    const isContainer = typeof item === "object" && item !== null;
    if (isContainer && ancestors.size >= MAX_DEPTH) kind ||= `nested more than ${MAX_DEPTH} levels deep`;
    if (kind) throw new TypeError(`the result is not JSON serializable: ${path || "it"} is ${kind}`);
    if (!isContainer) return typeof item === "string" ? wellFormed(item) : scalar(item);
    ancestors.add(given);
    const member = (/** @type {string} */ name) => {
      const text = write(item[name], name, `${path}/${name}`);
      return text === undefined ? [] : `${wellFormed(name)}:${text}`;
    };
    const text = Array.isArray(item)
      ? `[${Array.from(item, (one, index) => write(one, `${index}`, `${path}/${index}`) ?? "null")}]`
      : `{${Object.keys(item).flatMap(member)}}`;
    ancestors.delete(given);
    return text;
  }

  return write(value, "", "");
}

/** Names the kind of a value whose content `JSON.stringify` would lose. @param {any} item */
function lossyKind(item) {
  if (typeof item === "number") return Number.isFinite(item) ? "" : String(item);
  if (typeof item !== "object" || item === null || Array.isArray(item)) return "";
  if (isPromise(item)) return "a promise: await it";
  if (isNativeError(item) || item instanceof Error) return "an Error: throw it, or return its message";
  if (!isMap(item) && !isSet(item) && Object.keys(item).length > 0) return "";
  // A class without public fields is often just empty.
  return Object.prototype.toString.call(item) === "[object Object]" ? "" : unfitKind(item);
}

/** Returns the promises in a result that are not in `seen`. @param {unknown} value */
function promisesIn(value, seen = new Set()) {
  /** @type {Promise<unknown>[]} */
  const promises = [];
  /** @param {unknown} item @param {number} depth */
  function visit(item, depth) {
    if (typeof item !== "object" || item === null || ArrayBuffer.isView(item) || seen.has(item)) return;
    seen.add(item);
    if (isPromise(item)) promises.push(item);
    else if (depth < MAX_DEPTH) for (const part of partsOf(item)) visit(part, depth + 1);
  }
  visit(value, 0);
  return promises;
}

/** @param {any} item @returns {unknown[]} */
function partsOf(item) {
  try {
    if (isMap(item) || isSet(item)) return [...item.values()];
    // What a class hides behind its `toJSON` is not part of the result.
    return typeof item.toJSON === "function" ? [] : Object.values(item);
  } catch {
    return []; // The encoder reports a getter that throws.
  }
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

module.exports = { stringify, stringifyResult, promisesIn, parse, contentOf };

"use strict";
const { inspect } = require("node:util");

/**
 * Replaces NUL and lone surrogates, which the cluster rejects, and cuts the text between two characters.
 * @param {string} text
 * @param {number} maxBytes
 */
function sendable(text, maxBytes) {
  const bytes = Buffer.from(text.slice(0, maxBytes).replaceAll("\0", "\ufffd"));
  let end = Math.min(bytes.length, maxBytes);
  while ((bytes[end] & 0xc0) === 0x80) end -= 1;
  return bytes.toString("utf8", 0, end);
}

/** Describes anything that can be thrown, even if its own methods throw. @param {any} error */
function describe(error) {
  try {
    const details = typeof error === "string" ? error : inspect(error, { maxStringLength: null });
    return { message: String(error?.message || error?.name || details), details };
  } catch {
    return { message: "the handler threw a value that cannot be printed", details: "" };
  }
}

/** Quotes a value for an error message. @param {unknown} value */
const quoted = (value) => inspect(value, { depth: 0, breakLength: Infinity });

/** @param {string} name */
const snakeCase = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Returns a function that logs the same warning at most once a minute. @param {(text: string) => void} log */
function warner(log = (text) => console.warn(`carillon: ${text}`)) {
  const recent = new Set();
  return (/** @type {string} */ text) => {
    if (recent.has(text) || recent.size >= 64) return;
    recent.add(text);
    setTimeout(() => recent.delete(text), 60_000).unref();
    log(text);
  };
}

module.exports = { sendable, describe, quoted, snakeCase, warner };

"use strict";
// Finds a secret's value in the encodings in which programs print it.
/** @import { Range } from "./match" */
const { inspect } = require("node:util");
const { parse, stringify } = require("../json");
const { PASSWORD_NAME } = require("./patterns");

const MIN_BYTES = 4;
const KEPT_IN_URLS = ["", "/", "!*'()", "*", "$&+,;=", "!$%&'()*+,", "!*'();/?:@&=+$,#"];
const WRAP = /[\r\n](?<=[\w+/-]{60}[\r\n])\s*/g;
const PASSWORD_KEY = new RegExp(`(${PASSWORD_NAME})$`, "i");

/** @param {string} character @param {number} radix @param {number} width */
const code = (character, radix, width) => character.charCodeAt(0).toString(radix).padStart(width, "0");

/** @param {Buffer} value */
function formsOf(value) {
  const core = Buffer.from(value.toString("latin1").replace(/^[\t-\r ]+|[\t-\r ]+$/g, ""), "latin1");
  if (core.length < MIN_BYTES) return [];
  const text = core.toString();
  const lines = text.split("\n").map((line) => line.trim());
  // console.log prints the first 50 bytes of a Buffer in hexadecimal, and a long string line by line.
  const printed = [core.toString("hex", 0, 50).replace(/..(?!$)/g, "$& "), ...lines.map(inspected)];
  const forms = [...escaped(text), ...base64(core), value.toString("base64"), ...lines, ...printed, ...inJSON(text)];
  return forms.filter((form) => Buffer.byteLength(form) >= MIN_BYTES);
}

/** @param {string} text */
const inspected = (text) => inspect(text, { breakLength: Infinity, maxStringLength: null }).slice(1, -1);

/** @param {string} text */
function* escaped(text) {
  // `inspect` escapes an apostrophe only beside both other kinds of quotes.
  yield* [text, inspected(text), inspected(`${text}"\``).slice(0, -2), ...quotedByShells(text)];
  const bytes = Buffer.from(text).toString("latin1");
  for (const kept of KEPT_IN_URLS) {
    const url = bytes.replace(/[^\w.~-]/g, (one) => (kept.includes(one) ? one : `%${code(one, 16, 2).toUpperCase()}`));
    for (const form of [url, url.replaceAll("%20", "+")]) {
      yield* [form, form.replaceAll("~", "%7E"), form.replace(/%../g, (one) => one.toLowerCase())];
    }
  }
  const json = JSON.stringify(text).slice(1, -1);
  const unicode = (/** @type {string} */ one) => `\\u${code(one, 16, 4)}`;
  for (const form of [json, json.replace(/[^ -~]/g, unicode)]) {
    yield* [form, form.replaceAll("/", "\\/"), form.replace(/[<>&]/g, unicode), JSON.stringify(form).slice(1, -1)];
  }
}

/** Yields the text as it appears in shell traces, variable lists and `printf %q`. @param {string} text */
function* quotedByShells(text) {
  yield* [text.replaceAll("'", "'\\''"), text.replaceAll("'", `'"'"'`), text.replace(/["$\\`]/g, "\\$&")];
  yield text.replace(/'+/g, `'"$&"'`).slice(0, text.endsWith("'") ? -2 : undefined);
  yield text.replace(/[ !"$&'()*,;<>?[\\\]^`{|}]|^#|(?<![^:=])~/g, "\\$&");
  // Bash uses $'…' for a value with characters that its locale cannot print.
  for (const unprintable of [/\p{Cc}/gu, /[^ -~]/gu]) {
    yield text.replace(/['\\]/g, "\\$&").replace(unprintable, (one) => {
      const letter = "abtnvfrE"["\x07\b\t\n\v\f\r\x1b".indexOf(one)];
      if (letter) return `\\${letter}`;
      return Buffer.from(one).toString("latin1").replace(/./gs, (byte) => `\\${code(byte, 8, 3)}`);
    });
  }
}

/** Yields the forms at each alignment, both inside and at the end of a longer text. @param {Buffer} value */
function* base64(value) {
  for (const offset of [0, 1, 2]) {
    const [shifted, first] = [Buffer.concat([Buffer.alloc(offset), value]), Math.ceil((offset * 8) / 6)];
    for (const encoding of /** @type {const} */ (["base64", "base64url"])) {
      const text = shifted.toString(encoding);
      yield* [text.slice(first, Math.floor((shifted.length * 8) / 6)), text.slice(first)];
      yield Buffer.concat([shifted, Buffer.from("\n")]).toString(encoding).slice(first);
    }
  }
}

/** Returns the further forms of a secret that is JSON, and of the passwords in it. @param {string} text */
function inJSON(text) {
  try {
    const value = parse(text);
    return [stringify(value, "the secret"), inspect(value), ...passwords(value, typeof value === "string")];
  } catch {
    return [];
  }
}

/** @param {unknown} value @param {boolean} isNamed @returns {Generator<string>} */
function* passwords(value, isNamed) {
  if (typeof value === "string" && isNamed && value.length >= MIN_BYTES) yield* escaped(value);
  if (typeof value !== "object" || !value) return;
  for (const [key, item] of Object.entries(value)) {
    yield* passwords(item, Array.isArray(value) ? isNamed : PASSWORD_KEY.test(key));
  }
}

/** @param {Set<string>} forms @param {string} text @returns {Generator<Range>} */
function* places(forms, text) {
  for (const form of forms) {
    for (let start = text.indexOf(form); start >= 0; start = text.indexOf(form, start + 1)) {
      yield [start, start + form.length];
    }
  }
}

/** @param {Set<string>} forms @param {string} text @returns {Generator<Range>} */
function* find(forms, text) {
  if (forms.size === 0) return;
  yield* places(forms, text);
  // Search again without the line breaks of wrapped Base64.
  const wraps = [...text.matchAll(WRAP)];
  if (wraps.length === 0) return;
  const original = (/** @type {number} */ position) =>
    wraps.reduce((moved, wrap) => (wrap.index <= moved ? moved + wrap[0].length : moved), position);
  for (const [start, end] of places(forms, text.replace(WRAP, ""))) yield [original(start), original(end - 1) + 1];
}

/**
 * Finds secrets that are cut off by the end of the text.
 * @param {Set<string>} forms @param {string} text @returns {Generator<Range>}
 */
function* beginnings(forms, text) {
  for (const form of forms) {
    let start = Math.max(0, text.length - form.length);
    while (!form.startsWith(text.slice(start))) start += 1;
    yield [start, text.length];
  }
}

module.exports = { formsOf, find, beginnings };

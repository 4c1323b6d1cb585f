"use strict";
// Encodes plain objects as the API's messages. See https://protobuf.dev/programming-guides/encoding/.
const { isUint8Array } = require("node:util").types;
const { enums, messages } = require("../../api/schema");
const { stringify } = require("../json");
const { WIRE, fieldsOf } = require("./fields");
const { size } = require("./forms");
const { expand, invalid, join, object } = require("./options");

/** @type {Record<string, [bigint, bigint]>} */
const RANGES = {
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
  fixed32: [0n, 2n ** 32n - 1n],
  fixed64: [0n, 2n ** 64n - 1n],
};

/**
 * Bytes in place of a message or of JSON are taken as already encoded.
 * @param {string} type
 * @param {unknown} message
 * @param {boolean} isSorted Whether to sort the members of JSON objects.
 * @returns {Uint8Array}
 */
function encode(type, message, isSorted = false, path = "") {
  if (isUint8Array(message)) return message;
  const values = expand(type, message, path);
  const parts = [];
  for (const { name, number, kind, label } of fieldsOf(type).byName.values()) {
    const value = values[name];
    if (value === undefined || (value === null && kind !== "json")) continue;
    const place = join(path, name);
    const isList = label === "repeated" && Array.isArray(value);
    const items = kind === "map" ? entries(value, place) : isList ? value : [value];
    for (const item of items) {
      const content = convert(kind, item, isSorted, place);
      const isDefault = typeof content === "bigint" ? content === 0n : content.length === 0;
      if (label || kind === "map" || !isDefault) parts.push(...record(number, kind, content));
    }
  }
  return Buffer.concat(parts);
}

/** @param {any} map @param {string} path */
const entries = (map, path) => Object.keys(object(map, path)).sort().map((key) => ({ key, value: map[key] }));

/** @param {string} kind @param {any} value @param {boolean} isSorted @param {string} path */
function convert(kind, value, isSorted, path) {
  if (kind in messages || kind === "map") return encode(kind === "map" ? "MapEntry" : kind, value, isSorted, path);
  if (kind in RANGES) return integer(kind, value, path);
  switch (kind) {
    case "json":
      return isUint8Array(value) ? value : Buffer.from(stringify(value, `the ${path}`, isSorted));
    case "bytes":
      if (isUint8Array(value)) return value;
      throw invalid(path, value, "a Buffer");
    case "bool":
      if (typeof value === "boolean") return BigInt(value);
      throw invalid(path, value, "true or false");
    case "string":
      // Keys are often numeric IDs.
      if (Number.isSafeInteger(value) || typeof value === "bigint") return Buffer.from(String(value));
      if (typeof value === "string" && !/\p{Surrogate}/u.test(value)) return Buffer.from(value);
      throw invalid(path, value, "a well-formed string");
    default: {
      const number = Number.isInteger(value) ? value : enums[kind][String(value).toUpperCase().replaceAll("-", "_")];
      if (number !== undefined) return BigInt(number);
      throw invalid(path, value, `one of ${Object.keys(enums[kind]).slice(1).join(", ")}`);
    }
  }
}

/** @param {string} kind @param {any} value @param {string} path */
function integer(kind, value, path) {
  const [min, max] = RANGES[kind];
  if (typeof value === "string" && /bytes\w*$/i.test(path)) {
    const bytes = size(value);
    if (bytes === undefined) throw invalid(path, value, 'bytes, or a size such as "512MiB"');
    value = bytes;
  }
  const isDecimal = typeof value === "string" && /^\d+$/.test(value);
  const isExact = Number.isSafeInteger(value) || typeof value === "bigint" || isDecimal;
  if (isExact && BigInt(value) >= min && BigInt(value) <= max) return BigInt.asUintN(64, BigInt(value));
  throw invalid(path, value, `an integer from ${min} to ${max}`);
}

/** @param {number} number @param {string} kind @param {bigint | Uint8Array} content */
function record(number, kind, content) {
  if (typeof content !== "bigint") return [varints(number * 8 + WIRE.length, content.length), content];
  if (kind !== "fixed64" && kind !== "fixed32") return [varints(number * 8 + WIRE.varint, content)];
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(content);
  return [varints(number * 8 + WIRE[kind]), bytes.subarray(0, kind === "fixed64" ? 8 : 4)];
}

/** @param {(number | bigint)[]} numbers */
function varints(...numbers) {
  const bytes = [];
  for (let rest of numbers.map(BigInt)) {
    for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
    bytes.push(Number(rest));
  }
  return Buffer.from(bytes);
}

module.exports = { encode };

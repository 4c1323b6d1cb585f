"use strict";
const { messages } = require("../../api/schema");

const WIRE = { varint: 0, fixed64: 1, length: 2, fixed32: 5 };

/** @typedef {{ name: string, number: number, kind: string, label: string }} Field */

/** @type {typeof messages} */
const layouts = { ...messages, MapEntry: [["key", 1, "string", ""], ["value", 2, "string", ""]] };
/** @type {Map<string, { byName: Map<string, Field>, byNumber: Map<number, Field> }>} */
const cache = new Map();

/** Returns a message's fields, in the order of their numbers. @param {string} type */
function fieldsOf(type) {
  let found = cache.get(type);
  if (!found) {
    const fields = layouts[type].map(([name, number, kind, label]) => ({ name, number, kind, label }));
    found = {
      byName: new Map(fields.map((field) => [field.name, field])),
      byNumber: new Map(fields.map((field) => [field.number, field])),
    };
    cache.set(type, found);
  }
  return found;
}

/** Names the field that has the media type of a JSON field. @param {string} type @param {string} name */
function contentTypeField(type, name) {
  if (name !== "payload" && name !== "result") return undefined;
  return [`${name}ContentType`, "contentType"].find((one) => fieldsOf(type).byName.has(one));
}

module.exports = { WIRE, fieldsOf, contentTypeField };

"use strict";
// Decodes the API's messages into plain objects. Fields of a newer release are skipped.
const { enums, messages } = require("../../api/schema");
const { contentOf } = require("../json");
const { WIRE, contentTypeField, fieldsOf } = require("./fields");

class Reader {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get hasMore() {
    return this.position < this.bytes.length;
  }

  varint() {
    for (let value = 0n, shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.bytes.readUInt8(this.position++);
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return value;
    }
    throw new RangeError("a number in the message is too long");
  }

  /** @param {number} count */
  take(count) {
    this.position += count;
    if (this.position > this.bytes.length) throw new RangeError("the message is truncated");
    return this.bytes.subarray(this.position - count, this.position);
  }

  /** @param {number} wire */
  read(wire) {
    if (wire === WIRE.length) return this.take(Number(this.varint()));
    if (wire === WIRE.fixed64) return this.take(8).readBigUInt64LE();
    return wire === WIRE.fixed32 ? BigInt(this.take(4).readUInt32LE()) : this.varint();
  }
}

/** @param {string} kind */
const isNumeric = (kind) => kind in enums || /^(u?int|fixed|bool)/.test(kind);

/**
 * @param {string} type
 * @param {Uint8Array} bytes
 * @param {boolean | "exact"} isRaw Whether JSON stays bytes, so that one bad payload cannot spoil the whole
 *   message. With "exact", times do too, because a `Date` has no microseconds.
 * @returns {any}
 */
function decode(type, bytes, isRaw = false) {
  const fields = fieldsOf(type).byNumber;
  /** @type {Record<string, any>} */
  const message = {};
  for (const { name, kind, label } of fields.values()) {
    if (label === "repeated" || kind === "map") message[name] = [];
    else if (!label) message[name] = kind === "string" ? "" : convert(kind, isNumeric(kind) ? 0n : Buffer.alloc(0));
  }
  for (const reader = new Reader(bytes); reader.hasMore; ) {
    const tag = Number(reader.varint());
    const [field, content] = [fields.get(tag >>> 3), reader.read(tag & 7)];
    if (!field) continue;
    const { name, kind } = field;
    if (!Array.isArray(message[name])) message[name] = convert(kind, content, isRaw);
    else for (const item of unpack(kind, content)) message[name].push(convert(kind, item, isRaw));
  }
  for (const { name, kind } of fields.values()) {
    if (kind === "map") message[name] = Object.fromEntries(message[name]);
    if (kind === "json" && !isRaw) {
      message[name] = contentOf(message[name], message[contentTypeField(type, name) ?? ""]);
    }
  }
  if (type === "Timestamp") return new Date(message.seconds * 1000 + message.nanos / 1e6);
  return type === "Duration" ? message.seconds + message.nanos / 1e9 : message;
}

/** One record of a repeated field may hold several numbers. @param {string} kind @param {bigint | Buffer} content */
function unpack(kind, content) {
  if (typeof content === "bigint" || !isNumeric(kind)) return [content];
  const [reader, items] = [new Reader(content), /** @type {(bigint | Buffer)[]} */ ([])];
  while (reader.hasMore) items.push(reader.read(kind === "fixed64" || kind === "fixed32" ? WIRE[kind] : WIRE.varint));
  return items;
}

/** @param {string} kind @param {bigint | Buffer} content @param {boolean | "exact"} isRaw */
function convert(kind, content, isRaw = false) {
  if (typeof content !== "bigint") {
    if (kind === "map") return Object.values(decode("MapEntry", content));
    if (kind === "Timestamp" && isRaw === "exact") return content;
    if (kind in messages) return decode(kind, content, isRaw);
    return kind === "string" ? content.toString() : content;
  }
  if (kind === "bool") return content !== 0n;
  if (kind === "fixed64") return String(content);
  const exact = kind.startsWith("int") ? BigInt.asIntN(64, content) : content;
  const number = Number(exact);
  if (kind in enums) return Object.keys(enums[kind]).find((name) => enums[kind][name] === number) ?? number;
  return Number.isSafeInteger(number) ? number : exact;
}

module.exports = { decode };

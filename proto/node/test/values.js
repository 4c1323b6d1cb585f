"use strict";
/* global Response */
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { frame, unframer } = require("../lib/cluster/framing");
const { parse, stringify, stringifyResult } = require("../lib/json");
const { decode } = require("../lib/protobuf/decode");
const { encode } = require("../lib/protobuf/encode");

test("a value survives JSON exactly", () => {
  const shared = { a: 1 };
  const numbers = [2n ** 53n, -(10n ** 400n), 2 ** 53 - 1, 2 ** 53, 1e20, 1e300, -0, 0.1 + 0.2, 5e-324];
  const texts = ['"12345678901234567890', "\\", "\ud83c", "\0"];
  for (const value of [...numbers, [texts, numbers], [shared, shared], JSON.parse('{"__proto__": 1}'), null]) {
    assert.deepEqual(parse(stringify(value, "it")), value);
  }
  assert.equal(stringify({ a: undefined, b: new Date(0) }, "it"), '{"b":"1970-01-01T00:00:00.000Z"}');
});

test("a value that JSON would change is rejected with its path", () => {
  const circle = [];
  circle.push(circle);
  const containers = [new Map([[1, 2]]), new Set(), Buffer.from("a"), new Float32Array(1), Array(1), circle];
  const others = [NaN, -Infinity, undefined, () => 1, Symbol(), /a/, new Error(), new Date(NaN), Promise.resolve()];
  for (const value of [...containers, ...others, new (class {})()]) {
    assert.throws(() => stringify({ a: [value] }, "it"), /it is not JSON serializable: \/a\/0/);
  }
  assert.throws(() => parse("[1e999]"), /too large/);
});

test("a result is written as JSON.stringify writes it, unless that would lose a part of it", () => {
  const write = (value) => stringifyResult(value, (bytes) => `${bytes}` === "secret");
  const nested = (depth) => JSON.parse("[".repeat(depth) + "]".repeat(depth));
  const silent = [undefined, () => 1, Symbol(), Object(1), Object("a"), Object(false), new Date(0), Array(2)];
  silent.push(new (class {})());
  const converted = [{ toJSON: (key) => key }, { toJSON() {} }, Buffer.from("a"), new Float32Array(1), nested(62)];
  for (const part of [...silent, ...converted]) {
    const value = { a: [part], b: part };
    assert.equal(write(value), JSON.stringify(value));
    if (["function", "symbol"].includes(typeof part)) assert.throws(() => write(part), /it is a /);
    else assert.equal(write(part), JSON.stringify(part));
  }
  assert.equal(write({ "\ud83c": ["\udc80🎉", 2n ** 64n] }), '{"\ufffd":["\ufffd🎉",18446744073709551616]}');
  const containers = [new Map([[1, 2]]), new Set([1]), new Response("a"), Buffer.from("secret"), nested(63)];
  const others = [NaN, Object(-Infinity), /a/, Object.assign(new Error(), { code: 1 }), new Date(NaN)];
  for (const value of [...containers, ...others, Promise.resolve()]) {
    assert.throws(() => write({ a: [value] }), /: \/a\/0[/0]* is /);
  }
  const circle = {};
  circle.self = circle;
  assert.throws(() => write(circle), /\/self is a circular reference/);
});

test("a wrong option is rejected with advice", () => {
  for (const [options, message] of [
    [{ attempts: 3 }, /use 'retries'/],
    [{ retry: { retrys: 3 } }, /'retry.retrys': use one of retries/],
    [{ retries: 1, retry: { retries: 2 } }, /the same option/],
    [{ retry: { backoff: "linear" } }, /FIXED, EXPONENTIAL/],
    [{ priority: 1.5 }, /an integer/],
    [{ priority: -1 }, /an integer/],
    [{ delay: "soon" }, /invalid delay 'soon'/],
    [{ notBefore: 5 }, /a Date/],
    [{ labels: new Map() }, /an object/],
    [{ dedupKey: 2 ** 60 }, /string/],
    [{ dedupKey: "\ud83c" }, /well-formed/],
  ]) {
    assert.throws(() => encode("EnqueueRequest", options), message);
  }
});

test("each kind of field survives encoding, and unknown fields are skipped", () => {
  const lease = { token: String(2n ** 64n - 1n), timeout: 1.5, deadlineTime: new Date(-1), labels: { a: "" } };
  const bytes = encode("Lease", { ...lease, launch: { successExitCodes: [0, -1] } });
  const found = decode("Lease", Buffer.concat([Buffer.from([0xf8, 0x7f, 1]), bytes]));
  assert.deepEqual({ ...found, ...lease }, found);
  assert.deepEqual(found.launch.successExitCodes, [0, -1]);
  assert.throws(() => decode("Lease", bytes.subarray(0, -1)), /truncated/);
});

test("messages are found however the stream is split", () => {
  const texts = ["first", "", "the third"];
  const bytes = Buffer.concat(texts.map((text) => frame(Buffer.from(text))));
  for (let size = 1; size <= bytes.length; size += 1) {
    const found = [];
    const take = unframer((message) => found.push(`${message}`));
    for (let start = 0; start < bytes.length; start += size) take(bytes.subarray(start, start + size));
    assert.deepEqual(found, texts);
  }
});

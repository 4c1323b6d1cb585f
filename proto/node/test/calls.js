"use strict";
// Retries, against a server that gives the responses that each test needs.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const http2 = require("node:http2");
const { test } = require("node:test");
const { Client } = require("carillon");
const { frame } = require("../lib/cluster/framing");
const { encode } = require("../lib/protobuf/encode");

async function connect(t, rejections) {
  const calls = [];
  const server = http2.createServer().on("stream", (stream, headers) => {
    stream.on("error", () => {}).resume();
    if (!headers[":path"].endsWith("/Enqueue")) return;
    calls.push({ time: performance.now(), key: headers["idempotency-key"], ttl: headers["idempotency-ttl"] });
    if (rejections.length > 0) return stream.respond(rejections.shift(), { endStream: true });
    stream.respond({}, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": 0 }));
    stream.end(frame(encode("EnqueueResponse", { execution: "e" })));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const client = new Client({ endpoints: `127.0.0.1:${server.address().port}` });
  t.after(() => client.close().then(() => server.close()));
  return { client, calls };
}

function overloaded(retryDelay) {
  const details = [{ typeUrl: "type.googleapis.com/google.rpc.RetryInfo", value: encode("RetryInfo", { retryDelay }) }];
  return { "grpc-status": 8, "grpc-status-details-bin": encode("Status", { details }).toString("base64") };
}

test("a retry keeps its key, and waits as long as the cluster or a proxy asks", async (t) => {
  const { client, calls } = await connect(t, [overloaded(0.3), { ":status": 429, "retry-after": "1" }]);
  assert.equal(await client.enqueue("job"), "e");
  assert(calls[1].time - calls[0].time > 250 && calls[2].time - calls[1].time > 900);
  assert.deepEqual([calls[2].key, calls[2].ttl], [calls[0].key, "90s"]);
});

test("a full table of keys stops only the writes that need their key", async (t) => {
  const value = encode("ErrorInfo", { reason: "IDEMPOTENCY_WINDOW_FULL" });
  const details = [{ typeUrl: "type.googleapis.com/google.rpc.ErrorInfo", value }];
  const full = { "grpc-status": 8, "grpc-status-details-bin": encode("Status", { details }).toString("base64") };
  const outage = { "grpc-status": 14 };
  for (const [rejections, options, end, keys] of [
    [[full], {}, "e", [true, false]],
    [[full], { idempotencyKey: 1 }, "RESOURCE_EXHAUSTED", [true]],
    [[outage, full], {}, "RESOURCE_EXHAUSTED", [true, true]],
    [[full, outage], {}, "UNAVAILABLE", [true, false]],
  ]) {
    const { client, calls } = await connect(t, rejections);
    assert.equal(await client.enqueue("job", 1, options).catch((error) => error.code), end);
    assert.deepEqual(calls.map(({ key }) => Boolean(key)), keys);
  }
});

test("a delay beyond the call's timeout is left to the caller", async (t) => {
  const { client } = await connect(t, [overloaded(60)]);
  await assert.rejects(client.enqueue("job"), { code: "RESOURCE_EXHAUSTED", retryAfter: 60 });
});

test("the caller's own key is not given a short lifetime, and closing waits for writes", async (t) => {
  const { client, calls } = await connect(t, []);
  await client.enqueue("job", 1, { idempotencyKey: 7 });
  await Promise.all([client.enqueue("job", 1, { idempotencyKey: 8, idempotencyTTL: "1h" }), client.close()]);
  assert.deepEqual(Object.fromEntries(calls.map(({ key, ttl }) => [key, ttl])), { 7: undefined, 8: "3600s" });
  await assert.rejects(client.enqueue("job"), /the client is closed/);
});

test("unsafe and unknown options are rejected before any connection", () => {
  assert.throws(() => new Client({ endpoints: "node.invalid:1", token: "abc" }), /requires TLS/);
  assert.throws(() => new Client({ endpoints: "http://127.0.0.1:1" }), /HOST:PORT/);
  assert.throws(() => new Client({ endpoints: "127.0.0.1:1", tokn: "abc" }), /unknown option 'tokn'/);
});

"use strict";
// What only the fake client does. Tests/InteropTests/library/test_fake_cases.py compares it with a real node.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { ExecutionFailed, Jobs, Worker } = require("carillon");
const testing = require("carillon/testing");

const jobs = new Jobs("fakes");
jobs.job("halve", { config: { by: 2 } }, async ({ payload, config, emit, enqueue }) => {
  emit("halved", payload);
  if (payload > 1) enqueue("halve", payload / config.by);
  if (payload === 0) throw new RangeError("zero");
  return 1 / payload;
});
jobs.job("urgent", ({ enqueue }) => enqueue("halve", 1, { priority: 10 }));
jobs.job("endless", ({ enqueue }) => Array.from({ length: 1000 }, () => enqueue("endless")));

test("only completed handlers have effects", async () => {
  const client = new testing.Client(jobs);
  await client.applyJobs(jobs);
  const [good, bad] = await client.enqueueMany("halve", [4, 0]);
  await assert.rejects(client.result(good), /runPending/);
  await assert.rejects(client.runPending(), RangeError);
  await client.runPending();
  assert.equal(await client.result(good), 0.25);
  await assert.rejects(client.result(bad), ExecutionFailed);
  assert.deepEqual(client.published.map((one) => one.payload), [4, 2, 1]);
  await assert.rejects(client.enqueue("unknown"), { code: "NOT_FOUND" });
});

test("an invalid follow-up fails its execution, and an endless chain stops", async () => {
  const client = new testing.Client(jobs);
  const id = await client.enqueue("urgent");
  await assert.rejects(client.runPending(), /priority/);
  assert.equal((await client.wait(id)).state, "FAILED");
  await client.enqueue("endless");
  await assert.rejects(client.runPending(), /more than 10000/);
});

test("a handler ends as it does in a worker", async () => {
  const styles = new Jobs("styles");
  styles.job("callback", (context, done) => void setTimeout(done, 10, null, 7));
  styles.job("all", () => Promise.all([undefined]));
  const client = new testing.Client(styles);
  const ids = [await client.enqueue("callback"), await client.enqueue("all")];
  await client.runPending();
  assert.deepEqual(await Promise.all(ids.map((id) => client.result(id))), [7, [null]]);
});

test("the context and the wait for unawaited work follow the job", async () => {
  for (const [options, request, expected] of [
    [{}, {}, [4, false, true]],
    [{ retries: 0 }, {}, [1, true, true]],
    [{ retries: 2, awaitWork: false }, {}, [3, false, false]],
    [{ retries: 2, awaitWork: true }, { retries: 0 }, [1, true, true]],
  ]) {
    const [one, seen] = [new Jobs("one"), []];
    one.job("a", options, ({ maxAttempts, isLastAttempt }) => {
      seen.push(maxAttempts, isLastAttempt, false);
      setTimeout(() => (seen[2] = true), 100);
    });
    const client = new testing.Client(one);
    await client.enqueue("a", {}, request);
    await client.runPending();
    assert.deepEqual(seen, expected);
  }
});

test("results and failures can be prepared", async () => {
  const client = new testing.Client();
  client.results.set("good", Buffer.of(255)).set("bad", new Error("declined"));
  client.failNext();
  await assert.rejects(client.enqueue("good"), { isOutage: true });
  assert.deepEqual(await client.result(await client.enqueue("good")), Buffer.of(255));
  await assert.rejects(client.result(await client.enqueue("bad")), /declined/);
  await assert.rejects(client.executions().next(), /does not support ListExecutions/);
});

test("a client and a context record requests alike", async () => {
  const given = { retries: 0, timeout: "1h", labels: { a: "" }, notBefore: "2040-01-01T00:00Z" };
  const options = { retry: { retries: 0 }, timeouts: { attempt: 3600 }, labels: { a: "" } };
  for (const recorder of [new testing.Client(), testing.context()]) {
    await recorder.enqueue("a", [new Date(0)], given);
    assert.deepEqual(recorder.enqueued, [
      { job: "a", payload: ["1970-01-01T00:00:00.000Z"], options: { ...options, notBeforeTime: new Date("2040") } },
    ]);
  }
});

test("a context masks secrets, and records a handler's calls", () => {
  const event = testing.event("a.b", { n: 1 }, { key: 7 });
  const context = testing.context(undefined, { event, secrets: { key: "open-sesame" }, attempt: 4 });
  assert.deepEqual([context.payload, context.isLastAttempt], [{ n: 1 }, true]);
  context.log("the key is %s", context.secret("key"));
  assert.throws(() => context.emit("said", "open-sesame"), /one of the job's secrets/);
  context.emit("said", "hello", { key: "k" });
  context.progress(50, "half");
  context.snooze("1m30s");
  assert.deepEqual([context.logs.length, context.emitted[0].key], [1, "k"]);
  assert.doesNotMatch(JSON.stringify([context.logs, context.emitted]), /sesame/);
  assert.deepEqual([context.lastProgress, context.retryRequest], [{ percent: 50, message: "half" }, { snooze: 90 }]);
  assert.throws(() => context.emit("no name"), /invalid event name/);
  assert.equal(testing.delivery(event, { count: 2 }).event.key, "7");
});

test("a wrong declaration is rejected at once", () => {
  assert.throws(() => new Jobs(), /missing owner/);
  assert.throws(() => jobs.job("halve", () => 1), /already declared/);
  assert.throws(() => jobs.job("other", {}), /handler\)/);
  const moduleJobs = new Jobs("shop");
  moduleJobs.job("a", { module: "shop" }, () => 1);
  assert.throws(() => new Worker().include(moduleJobs), /module: "shop"/);
  new Worker({ module: "shop" }).include(moduleJobs);
});

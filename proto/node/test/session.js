"use strict";
// The worker protocol and the choice of nodes, in virtual time.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { take } = require("../lib/claim");
const { Members } = require("../lib/cluster/members");
const { CarillonError } = require("../lib/errors");
const { decode } = require("../lib/protobuf/decode");
const { encode } = require("../lib/protobuf/encode");
const { Attempts } = require("../lib/work/attempts");
const { Session } = require("../lib/work/session");

/** A session with the leases "1" and "2". Only the first one's handler has started. */
class Fixture {
  now = 0;
  posted = [];
  warnings = [];
  attempts = new Attempts((message) => this.posted.push(message), (text) => this.warnings.push(text));
  session = new Session({ capacity: 3 }, this.attempts);

  constructor(lease = {}) {
    this.connect();
    for (const grant of [1, 2]) this.receive({ lease: { token: grant, grant, killGrace: 1, ...lease } });
    take(this.posted[0].claim);
    this.sent();
  }

  connect() {
    this.receive({ welcome: { session: "s", ttl: 30, stillHeld: this.session.hello(this.now).hello.held } });
  }

  receive(response) {
    this.session.receive(decode("WorkResponse", encode("WorkResponse", response)), this.now, 0);
  }

  finish(token) {
    this.attempts.receive({ kind: "end", token, report: { complete: {} } }, this.now);
  }

  sent(now = this.now, isBlocked = false) {
    this.session.tick((this.now = now), isBlocked);
    const requests = [];
    for (let one; (one = this.session.next(now)); ) requests.push(one);
    return requests;
  }

  reports(...time) {
    return this.sent(...time).flatMap(({ complete, fail }) => {
      return complete ? `${complete.token} complete` : fail ? `${fail.token} ${fail.reason || fail.outcome}` : [];
    });
  }
}

test("a blocked loop takes no work, hands back what has not started, and still times out", () => {
  const worker = new Fixture({ timeout: 20 });
  assert.deepEqual(worker.sent(1, true)[0].credit, { count: 0 });
  assert.deepEqual(worker.reports(5, true), ["2 NOT_STARTED"]);
  assert.equal(take(worker.posted[1].claim), false);
  assert.deepEqual(worker.reports(20, true), []);
  assert.deepEqual(worker.reports(21, true), ["1 TIMEOUT"]);
  assert.deepEqual(worker.sent(22)[0].credit, { count: 3 });
});

test("a lease lasts from when its heartbeat was sent, plus the job's time without contact", () => {
  const worker = new Fixture({ withoutContact: 5 });
  const [{ sequence }] = worker.sent(10);
  worker.now = 19;
  worker.receive({ beat: { confirmedSequence: sequence } });
  assert.deepEqual(worker.reports(44), []);
  assert.deepEqual([...worker.reports(45), ...worker.reports(46)], ["2 NOT_STARTED", "1 LEASE_LOST"]);
});

test("a waiting completion is logged once, and fails for good before its handler could run again", () => {
  const error = { code: 8, reason: "QUEUE_FULL", message: "full", retryAfter: 1 };
  for (const stops of [false, true]) {
    const worker = new Fixture({ timeout: 20 });
    worker.finish("1");
    for (const time of [1, 15]) {
      const { sequence } = worker.sent(time).find((one) => one.complete);
      worker.receive({ results: { results: [{ sequence, error }] } });
    }
    assert.equal(worker.warnings.filter((text) => text.includes("has to wait")).length, 1);
    if (stops) worker.session.stop(0, 15);
    const { fail } = worker.sent(16).find((one) => (one.complete ?? one.fail)?.token === "1");
    assert.deepEqual(fail && [fail.reason, fail.final], stops ? ["QUEUE_FULL", true] : undefined);
  }
});

test("a report that closes the stream fails only its own attempt", () => {
  const worker = new Fixture();
  for (const token of "12") worker.finish(token);
  for (const expected of [["1 complete", "2 complete"], ["1 complete"]]) {
    assert.deepEqual(worker.reports(), expected);
    worker.session.closed(new CarillonError("INVALID_ARGUMENT", "bad"), 0);
    worker.connect();
  }
  assert.deepEqual(worker.reports(), ["2 complete"]);
  worker.receive({ results: { results: [{ sequence: 2 }] } });
  assert.equal(worker.sent()[0].fail.final, true);
});

test("a worker whose streams keep getting stuck lets its session expire", () => {
  const worker = new Fixture();
  const pauses = [10, 20, 30].map((now) => {
    const pause = worker.session.closed(new CarillonError("UNAVAILABLE", ""), (worker.now = now));
    worker.connect();
    return pause;
  });
  assert.deepEqual(pauses, [0, 0, 180]);
});

/** Runs for `seconds` with a silent stream. Returns the time at which the worker abandons it, if it does. */
function runSilently(worker, seconds, response = { cancels: [] }) {
  for (const end = worker.now + seconds; worker.now < end; ) {
    worker.sent(worker.now + 0.5);
    const request = worker.session.keepAlive(worker.now);
    if (request) assert.equal(request.held.length, worker.attempts.held.size);
    if (request && response) worker.session.keptAlive(response, worker.now, worker.now);
    if (worker.session.isSilent(worker.now)) return worker.now;
  }
  return undefined;
}

test("a stream that may carry a large payload gets more time after each try, and keeps its leases", () => {
  const worker = new Fixture();
  const waits = [1, 2, 3].map(() => {
    const start = worker.now;
    const end = runSilently(worker, 1000);
    worker.session.closed(new CarillonError("UNAVAILABLE", ""), end);
    worker.connect();
    return Math.floor(end - start);
  });
  assert.deepEqual([waits, worker.attempts.running.size], [[90, 180, 360], 2]);
  assert.match(worker.warnings[0], /accepted 3 streams in a row/);
});

test("a large result gets time for its size", () => {
  const worker = new Fixture();
  worker.attempts.receive({ kind: "end", token: "1", report: { complete: { result: Buffer.alloc(800_000) } } }, 0);
  assert.equal(Math.floor(runSilently(worker, 1000)), 190);
});

test("only a confirmed KeepAlive extends a lease, and its cancellations apply", () => {
  const worker = new Fixture();
  assert.equal(runSilently(worker, 2, { cancels: [{ token: "2", void: true }] }), undefined);
  assert.deepEqual([...worker.attempts.held.keys()], ["1"]);
  assert.equal(runSilently(worker, 100, null), 21.5);
  assert.deepEqual([worker.reports(31), worker.reports(31.5), worker.reports(32.5)], [[], [], ["1 LEASE_LOST"]]);
});

test("a learned address is used only if it is a healthy member to which the token may go", () => {
  const answer = { cluster: "own", configurationIndex: 1, healthy: true, addresses: ["a:1", "b:1", "127.0.0.1:2"] };
  const members = new Members(["given:1"], false, () => {});
  members.answered("given:1", answer);
  assert.deepEqual([[...members.states.keys()], members.usable()], [["given:1", "a:1", "b:1"], ["given:1"]]);
  members.answered("a:1", { ...answer, cluster: "other" });
  members.answered("b:1", answer);
  members.answered("given:1", { ...answer, healthy: false, addresses: [] });
  assert.deepEqual([members.preferred, members.shouldLeave("given:1")], ["b:1", true]);
  const local = new Members(["127.0.0.1:1"], true, () => {});
  local.answered("127.0.0.1:1", answer);
  assert.deepEqual([...local.states.keys()], ["127.0.0.1:1", "127.0.0.1:2"]);
});

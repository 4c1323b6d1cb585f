"use strict";
// The cases of timeouts that the Python library passes too, in virtual time.
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const { take } = require("../lib/claim");
const { CarillonError } = require("../lib/errors");
const { decode } = require("../lib/protobuf/decode");
const { encode } = require("../lib/protobuf/encode");
const { Attempts } = require("../lib/work/attempts");
const { failure } = require("../lib/work/reports");
const { Session } = require("../lib/work/session");

/** Runs the events of one case, and answers the worker as a cluster would. Returns what the worker has sent. */
function play(events) {
  let [now, isFull, isWhole] = [0, false, true];
  const sent = [];
  const attempts = new Attempts(({ claim }) => claim && take(claim), () => {});
  const session = new Session({ capacity: 1 }, attempts);
  const receive = (response) => session.receive(decode("WorkResponse", encode("WorkResponse", response)), now, now);
  const end = (report) => attempts.receive({ kind: "end", token: "1", report: { ...report, isWhole } }, now);
  const log = (text) => attempts.receive({ kind: "log", token: "1", text, stream: "STDOUT" }, now);
  const actions = {
    aware: () => (isWhole = false),
    logs: () => log("line"),
    floods: () => log("line\n".repeat(1000)),
    returns: () => end({ complete: {} }),
    throws: () => end(failure("FAILED", "")),
    snoozes: () => end(failure("SNOOZED", "")),
    timeout: () => receive({ cancel: { token: 1, reason: "timeout" } }),
    cancel: () => receive({ cancel: { token: 1, reason: "cancelled" } }),
    void: () => receive({ cancel: { token: 1, void: true } }),
    drain: () => receive({ drain: { deadlineTime: new Date(now * 1000) } }),
    full: () => (isFull = true),
    sigterm: () => session.stop(0, now),
    offline: () => session.closed(new CarillonError("UNAVAILABLE", ""), now),
    online: () => receive({ welcome: { session: "s", ttl: 9, stillHeld: session.hello(now).hello.held } }),
  };

  function exchange() {
    let [words, isFree] = [[], false];
    for (let request; (request = session.tick(now, false) ?? session.next(now)); ) {
      const { sequence, beat, credit, progress, log, fail } = request;
      if (beat) receive({ beat: { confirmedSequence: sequence } });
      else if (credit) isFree = credit.count > 0;
      else {
        words.push(progress?.stopError ? "stop_error" : log ? "log" : (fail?.outcome ?? "complete"));
        receive({ results: { results: [{ sequence, error: isFull ? { code: 8, retryAfter: 10 } : undefined }] } });
        isFull = false;
      }
    }
    if (isFree) words = [...words, "free"];
    if (words.length > 0) sent.push(now, ...words);
  }

  actions.online();
  const limits = { progressTimeout: events.includes("quiet") ? 5 : 0, maxOverrun: events.includes("strict") ? 0 : 30 };
  const logs = { limitBytes: 1024, overflow: "FAIL" };
  receive({ lease: { token: 1, grant: 1, timeout: 20, killGrace: 2, logs, ...limits } });
  for (const word of [...events, "70"]) {
    for (; now < Number(word); now += 1) exchange();
    if (/^(\d+|strict|quiet)$/.test(word)) continue;
    session.tick(now, false);
    actions[word]();
  }
  return sent.join(" ");
}

const table = readFileSync(`${process.env.CARILLON_SOURCE}/Tests/InteropTests/library/overruns.txt`, "utf8");
for (const text of table.trim().split("\n\n").slice(1)) {
  const [name, events, expected] = text.split("\n");
  test(name, () => assert.equal(play(events.split(" ")), expected));
}

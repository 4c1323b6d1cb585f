"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Masker } = require("../lib/masking/masker");
const { Outcome } = require("../lib/work/outcome");

test("a snooze warns that it drops the follow-ups, whether the handler returns or throws", () => {
  for (const end of ["returned", "threw"]) {
    const [outcome, warnings] = [new Outcome(new Masker([]), 0), []];
    outcome.enqueue({ job: "next" });
    outcome.next = { snooze: 60 };
    outcome[end]("", (text) => warnings.push(text));
    assert.match(warnings.join(), /follow-ups are dropped/);
  }
});

"use strict";
// Tests/InteropTests/library/test_node.py starts the cluster for these tests.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Client } = require("carillon");

const client = new Client();

test("an edition and the keys of steps leave with the code", async () => {
  const step = { name: "a", command: "x" };
  for (const replace of [false, true]) {
    for (const options of [{ edition: 2027, steps: [step] }, { steps: [{ ...step, spread: true }] }]) {
      assert.equal((await client.applyJob("keys", options)).edition, options.edition);
      const { edition, steps } = await client.applyJob("keys", { steps: [step], replace });
      assert.deepEqual([edition, steps[0].spread], [undefined, undefined]);
    }
  }
});

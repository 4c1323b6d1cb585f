"use strict";
// The cases that the Swift and Python clients run too.
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const { Members } = require("../lib/cluster/members");

const root = process.env.CARILLON_SOURCE ?? `${__dirname}/../../..`;
const [head, ...cases] = readFileSync(`${root}/Tests/InteropTests/library/addresses.txt`, "utf8").split("\ncase ");
const ids = Object.fromEntries([...head.matchAll(/^id (\S+) (\S+)$/gm)].map((found) => found.slice(1)));

for (const [name, ...lines] of cases.map((one) => one.trim().split("\n"))) {
  test(name, () => {
    const warnings = [];
    const members = new Members(["given:1"], false, (text) => warnings.push(text));
    for (const line of lines) {
      const [verb, ...words] = line.split(" ");
      const [hosts, cluster] = [words.map((one) => `${one}:1`), ids[words[1]]];
      if (verb.endsWith("healthy")) {
        const healthy = verb === "healthy";
        members.answered(hosts[0], { cluster, configurationIndex: 0, addresses: hosts.slice(2), healthy });
      } else if (verb === "proves" || verb === "rejects") {
        assert.equal(members.identify(hosts[0], cluster), verb === "proves", line);
      } else if (verb === "fails" || verb === "refuses") {
        members.failed(hosts[0], words[1], verb === "refuses");
      } else if (verb === "logs") {
        const matches = warnings.splice(0).map((one) => one.includes(words.join(" ")));
        assert.deepEqual(matches, words.length > 0 ? [true] : [], line);
      } else {
        const actual = { usable: members.usable(), learned: [...members.states.keys()].slice(1) };
        assert.deepEqual(actual[verb], hosts, line);
      }
    }
  });
}

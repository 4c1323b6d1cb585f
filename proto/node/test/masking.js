"use strict";
const assert = require("node:assert/strict");
const { spawnSync } = require("node:child_process");
const { readFileSync } = require("node:fs");
const { test } = require("node:test");
const { format } = require("node:util");
const { Masker } = require("../lib/masking/masker");
const { capture } = require("../lib/work/capture");
const { Output } = require("../lib/work/output");

const root = process.env.CARILLON_SOURCE ?? `${__dirname}/../../..`;
const swift = readFileSync(`${root}/Tests/2-Core/MaskingTests/PatternTests.swift`, "utf8");
const masker = (secrets, policy) => new Masker(secrets.map((one) => Buffer.from(one)), policy);
const check = (marked, policy) =>
  assert.equal(masker([], policy).text(marked.replace(/[«»]/g, "")), marked.replace(/«.*?»/g, "***"));

test("the default patterns pass the cases of the node's own worker", () => {
  const table = swift.split("cases = [")[1].split('"no ---')[0].replace(/\\#?\(data\)/g, "MIIEvQ+/".repeat(8));
  const cases = [...table.matchAll(/#"(.*?)"#|("[^"]*")/g)];
  assert(cases.length > 30);
  for (const [, raw, plain] of cases) check(raw ?? JSON.parse(plain));
  check(`no -----BEGIN PRIVATE KEY-----${"\n«text»".repeat(7)}\ntext`);
  check("password=hunter2", { defaults: false });
});

test("JSON stays valid", () => {
  const cases = [...swift.split("jsonLines")[1].matchAll(/\(#"(.*)"#, #"(.*)"#\)/g)];
  const own = masker(["4711", "nested"], { rules: ["pin-\\S+"] });
  assert(cases.length > 9);
  for (const [, text, masked] of cases) assert.equal(own.text(text), masked);
  for (const text of ['{"4711":1}', "[147110]", '["\\u0034711"]']) assert(own.hasSecretInJSON(text), text);
  assert(!own.hasSecretInJSON('["471", 1, "\\u0034", "pin-1"]'));
});

test("a secret is found however it is printed", () => {
  const script = 'export -p | grep " A="; set | grep ^A=; printf "%q" "$A"; set -x; : "$A"';
  for (const secret of ['a$b"c\\d`garden', "#a b,c#~=~garden", "'it''s garden'", "a'b\tcé garden"]) {
    const forms = [format({ secret }), JSON.stringify(secret), encodeURIComponent(secret)];
    forms.push(`${new URLSearchParams({ secret })}`);
    for (const shell of ["bash", "dash"]) {
      const options = { env: { A: secret, PATH: "/usr/bin:/bin" }, stdio: ["ignore", "pipe", "pipe"] };
      forms.push(spawnSync(shell, ["-c", script], options).output.join(""));
    }
    for (const form of forms) assert(/garden/.test(form) && !/garden/.test(masker([secret]).text(form)), form);
  }
  const long = "correct horse ".repeat(9).trim();
  for (const prefix of ["", "u:", "abc:"]) {
    const wrapped = Buffer.from(prefix + long).toString("base64").replace(/.{76}/g, "$&\n");
    assert(masker([long]).text(wrapped).length < 20);
  }
  assert.equal(masker([long]).text("it is correct h", undefined, true), "it is ***");
});

test("a secret is also masked if it is printed in the context of another attempt", async () => {
  const lines = [];
  const output = (secrets) => new Output({}, masker(secrets), ({ text }) => lines.push(text));
  await capture(output(["sesame"]), () => capture(output([]), async () => console.log("open sesame")));
  assert.deepEqual(lines, ["open ***"]);
});

test("a rule covers all of its matches, and cannot backtrack", () => {
  for (const [rule, marked] of [
    [String.raw`\b\d{4}(\-\d{4})+\b`, "🎉 «1234-5678-9012» and 1234"],
    [String.raw`(?<=pin +)\d+?`, "pin  «4711», bin 4711"],
    [String.raw`^k\w+$`, "«key»\r\nmonkey\n«kin»"],
    ["ab?c(?!d)x*", "«acx» abcd"],
    [String.raw`(?<name>\p{Lu})[^\s\]a-c-]\u{41}\x42\.`, "«ÄxAB.» ÄbAB."],
    ["(unreadable", "«all of it»"],
    ["(a+)+b", "a".repeat(5000)],
  ]) {
    check(marked, { rules: [rule] });
  }
});

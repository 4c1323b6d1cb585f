"use strict";
// Copies what a handler writes to process.stdout and process.stderr to its attempt's log.
/** @import { Masker } from "../masking/masker" */
/** @import { Output } from "./output" */
const { AsyncLocalStorage } = require("node:async_hooks");

/** @type {AsyncLocalStorage<Output>} */
const current = new AsyncLocalStorage();
/** The maskers of the running attempts that have secrets. @type {Set<Masker>} */
const maskers = new Set();
let isInstalled = false;

/** @param {Output} output @param {() => Promise<unknown>} handler */
function capture(output, handler) {
  if (!isInstalled) {
    // The wrappers are never removed, because other code may wrap them in turn.
    wrap(process.stdout, "STDOUT");
    wrap(process.stderr, "STDERR");
    isInstalled = true;
  }
  if (output.masker.knowsSecrets) maskers.add(output.masker);
  return current.run(output, handler).finally(() => maskers.delete(output.masker));
}

/** @param {NodeJS.WriteStream} stream @param {"STDOUT" | "STDERR"} name */
function wrap(stream, name) {
  const write = stream.write.bind(stream);
  // The log has the lines, so a closed pipe must not fail the attempt. `console.log` ignores that error too.
  const echo = (/** @type {string} */ lines) =>
    write(lines, (error) => error && stream.listenerCount("error") === 0 && stream.once("error", () => {}));
  stream.write = (/** @type {any} */ data, /** @type {any[]} */ ...rest) => {
    const output = current.getStore();
    if (!output && maskers.size === 0) return write(data, ...rest);
    const done = rest.find((one) => typeof one === "function");
    let bytes = Buffer.from(data, rest.find(Buffer.isEncoding));
    // The callbacks of a shared connection run in the context of whoever opened it, which may have ended.
    const others = [...maskers].filter((one) => one !== output?.masker);
    for (const masker of output?.isClosed ? [...others, output.masker] : others) {
      if (masker.hasSecret(bytes)) bytes = Buffer.from(masker.secrets(`${bytes}`));
    }
    if (!output || output.isClosed) return write(bytes, done);
    output.write(bytes, name, echo);
    if (done) process.nextTick(done, null);
    return true;
  };
}

module.exports = { capture };

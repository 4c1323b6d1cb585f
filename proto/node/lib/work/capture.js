"use strict";
// Sends what a handler writes to process.stdout and process.stderr to its attempt's log.
const { AsyncLocalStorage } = require("node:async_hooks");

/** @type {AsyncLocalStorage<import("./output").Output>} */
const captured = new AsyncLocalStorage();
let isInstalled = false;

/** The wrappers stay, because other code may wrap them in turn. Outside a handler, they change nothing. */
function capture() {
  if (isInstalled) return;
  isInstalled = true;
  wrap(process.stdout, "STDOUT");
  wrap(process.stderr, "STDERR");
}

/** @param {NodeJS.WriteStream} stream @param {"STDOUT" | "STDERR"} name */
function wrap(stream, name) {
  const write = stream.write.bind(stream);
  stream.write = (/** @type {any} */ data, /** @type {any[]} */ ...rest) => {
    const output = captured.getStore();
    if (!output) return write(data, ...rest);
    const bytes = Buffer.from(data, rest.find((one) => typeof one === "string"));
    const done = rest.find((one) => typeof one === "function");
    // A timer or a connection that the handler has created can outlive the attempt.
    if (output.isClosed) return write(output.masker.hasSecret(bytes) ? output.masker.secrets(`${bytes}`) : bytes, done);
    output.write(bytes, name);
    if (done) process.nextTick(done, null);
    return true;
  };
}

module.exports = { capture, captured };

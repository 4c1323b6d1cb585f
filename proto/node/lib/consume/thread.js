"use strict";
// A consumer runner's background thread, which has one reader for each consumer.
const { workerData } = require("node:worker_threads");
const { Link } = require("../link");
const { Reader } = require("./reader");

const link = new Link();
/** @type {Reader[]} */
const readers = workerData.names.map((/** @type {string} */ name) => new Reader(link, name, workerData));

/** If one reader fails, all running handlers can still finish before the error is thrown. */
async function run() {
  const runs = readers.map((reader) => reader.run());
  await Promise.all(runs).catch(() => readers.forEach((reader) => reader.stop(workerData.drainTime)));
  await Promise.allSettled(runs);
  await Promise.all(readers.map((reader) => reader.drain()));
  await Promise.all(runs);
}

link.port.on("message", ({ kind, seconds, consumer, offset, key, rejection }) => {
  for (const reader of readers) {
    if (kind === "stop") reader.stop(seconds);
    if (kind === "end" && reader.consumer === consumer) reader.finished(offset, key, rejection);
  }
});
void link.exitAfter(run());

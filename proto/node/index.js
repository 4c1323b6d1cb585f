"use strict";
// This is CommonJS so that `require` and `import` both work on Node.js 18, and share the same classes.
const { Client } = require("./lib/client");
const { ConsumerRunner, Reject } = require("./lib/consume/runner");
const { CarillonError, ExecutionFailed } = require("./lib/errors");
const { Jobs } = require("./lib/jobs");
const { Worker } = require("./lib/work/worker");

module.exports = { Client, Jobs, Worker, ConsumerRunner, Reject, CarillonError, ExecutionFailed };

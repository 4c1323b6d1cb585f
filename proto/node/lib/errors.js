"use strict";
/** @import * as api from "../api" */

/** The names of gRPC's status codes, in the order of their numbers. */
const CODES = `OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS
  PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL
  UNAVAILABLE DATA_LOSS UNAUTHENTICATED`.split(/\s+/);

class CarillonError extends Error {
  name = "CarillonError";

  /**
   * @param {string | number} code
   * @param {string} message
   * @param {{ reason?: string, field?: string, retryAfter?: number }} details
   */
  constructor(code, message, { reason = "", field = "", retryAfter } = {}) {
    super(message);
    this.code = typeof code === "string" ? code : (CODES[code] ?? "UNKNOWN");
    this.reason = reason;
    this.field = field;
    this.retryAfter = retryAfter;
  }

  get isOutage() {
    return this.code === "UNAVAILABLE" || this.code === "DEADLINE_EXCEEDED";
  }
}

class ExecutionFailed extends Error {
  name = "ExecutionFailed";

  /** @param {api.Execution} execution */
  constructor(execution) {
    const why = execution.error || execution.endReason;
    super(`execution ${execution.id} of job ${execution.job} ended as ${execution.state}${why && `: ${why}`}`);
    this.execution = execution;
  }
}

/** Rejects the options that remain after destructuring. @param {object} rest */
function rejectUnknown(rest) {
  const [name] = Object.keys(rest);
  if (name) throw new TypeError(`unknown option '${name}'`);
}

module.exports = { CarillonError, ExecutionFailed, rejectUnknown };

"use strict";
// The final reports of attempts. See "Rejected reports" in docs/reference/worker-protocol.md.
/** @import * as api from "../../api" */
/** @import { CarillonError } from "../errors" */
/** @import { Report } from "../types" */
const { sendable } = require("../text");

const MAX_ERROR_BYTES = 4000;

/**
 * @param {api.Attempt_Outcome} outcome
 * @param {string} error
 * @param {api.FailInput} next What the handler has asked for, such as `final`.
 * @returns {Report}
 */
const failure = (outcome, error, reason = "", next = {}) => ({
  fail: { ...next, outcome, error: sendable(error, MAX_ERROR_BYTES), reason },
});

/** @param {CarillonError} error */
const isLeaseOver = ({ reason }) => ["TOKEN_STALE", "LEASE_LOST", "SESSION_EXPIRED"].includes(reason);

/** @param {CarillonError} error */
const isTemporary = ({ isOutage, code, retryAfter }) =>
  isOutage || code === "ABORTED" || (code === "RESOURCE_EXHAUSTED" && retryAfter !== undefined);

/**
 * Returns the report to send after one was rejected for good, if there is a simpler one.
 * @param {Report} report
 * @param {CarillonError} rejection
 */
function reduced({ fail }, { message, reason }) {
  // The handler has done its work, which a retry would repeat.
  if (!fail) return failure("FAILED", message, reason, { final: true });
  if (fail.hold) {
    const error = `${fail.error}; the hold was rejected, so only this execution is delayed: ${message}`;
    return failure("SNOOZED", error, "SNOOZED", { snooze: fail.hold.span });
  }
  if (fail.reason === "REFUSED") return undefined;
  const error = `${fail.error}; the cluster rejected the failure report: ${message}`;
  return failure(fail.outcome ?? "FAILED", error, "REFUSED", fail);
}

module.exports = { failure, isLeaseOver, isTemporary, reduced };

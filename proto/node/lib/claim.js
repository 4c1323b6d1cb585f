"use strict";
// A claim is memory that both threads share. The program's thread takes it to start a handler, and the
// background thread takes it to hand the work back. Only one of them succeeds.

const makeClaim = () => new Int32Array(new SharedArrayBuffer(4));

/** @param {Int32Array} claim */
const take = (claim) => Atomics.exchange(claim, 0, 1) === 0;

module.exports = { makeClaim, take };

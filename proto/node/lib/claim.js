"use strict";
// A claim is memory that both threads share. The program's thread takes it to start a handler, and the
// background thread takes it to hand the work back. Only one of them succeeds.

const makeClaim = () => new Int32Array(new SharedArrayBuffer(8));

/** @param {Int32Array} claim */
const take = (claim) => Atomics.exchange(claim, 0, 1) === 0;

/** What will become of a stopped handler's result. It is shared too, because a blocked thread reads no messages. */
const FATES = /** @type {const} */ (["open", "overrun", "discarded"]);

/** @param {Int32Array} claim */
const fateOf = (claim) => FATES[Atomics.load(claim, 1)];

/** @param {Int32Array} claim @param {(typeof FATES)[number]} fate */
const setFate = (claim, fate) => void Atomics.store(claim, 1, FATES.indexOf(fate));

module.exports = { fateOf, setFate, makeClaim, take };

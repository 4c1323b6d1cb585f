"use strict";

/** The start and the end of a part of a text. @typedef {[number, number]} Range */

/**
 * Matches at the position if the pattern is sticky, and searches from there if it is global.
 * @param {RegExp} pattern @param {string} text @param {number} position
 */
function matchAt(pattern, text, position) {
  pattern.lastIndex = position;
  const found = pattern.exec(text);
  return found && Object.assign(found, { end: found.index + found[0].length });
}

module.exports = { matchAt };

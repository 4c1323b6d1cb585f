"use strict";
// Parses a masking rule, which is a regular expression. The cluster has already checked its syntax and size.

/**
 * The kind is "character", "sequence", "choice", "star", or the opening of a lookaround, such as "(?<=".
 * @typedef {{ kind: string, parts: Part[], pattern?: RegExp }} Part
 */

const ESCAPE = /\\(?:[pPu]\{[^}]*\}|u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|u\w{4}|x\w\w|c[a-zA-Z]|.)/;
const OTHER = /\[(?:\\.|[^\]\\])*\]|\((?:\?(?::|<?[=!]|<[^>]+>))?|(?:[*+?]|\{\d+,?\d*\})\??|./;
const TOKEN = new RegExp(`${ESCAPE.source}|${OTHER.source}`, "gsu");
/** @type {Record<string, string>} */
const COUNTS = { "*": "{0,}", "+": "{1,}", "?": "{0,1}" };
/** @type {Record<string, string>} */
const ANCHORS = { "^": "(?<![^])", $: "(?![^])", "\\b": "(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w)", "\\B": "(?!\\b)" };
/** @type {Map<string, Part>} */
const cache = new Map();

/** @param {string} rule */
function parse(rule) {
  if (cache.size > 256) cache.clear();
  const part = cache.get(rule) ?? group([...(`${rule})`.match(TOKEN) ?? [])].reverse());
  cache.set(rule, part);
  return part;
}

/** @param {string} kind @param {Part[]} parts @returns {Part} */
const make = (kind, ...parts) => ({ kind, parts });

/** @param {string[]} tokens In reverse order. @returns {Part} */
function group(tokens) {
  const choices = [make("sequence")];
  for (let token = tokens.pop(); token; token = tokens.pop()) {
    const { parts } = choices[choices.length - 1];
    const count = /^\{(\d+)(,?)(\d*)/.exec(COUNTS[token[0]] ?? token);
    if (token === ")") return make("choice", ...choices);
    if (token === "|") choices.push(make("sequence"));
    else if (token[0] === "(") parts.push(/[=!]$/.test(token) ? make(token, group(tokens)) : group(tokens));
    else if (count) parts.push(...repeated(parts.pop(), count));
    else parts.push(ANCHORS[token] ? parse(ANCHORS[token]) : { ...make("character"), pattern: character(token) });
  }
  throw new SyntaxError("a group is not closed");
}

/** @param {Part | undefined} part @param {string[]} count */
function repeated(part, [, min, comma, max]) {
  if (!part) throw new SyntaxError("there is nothing to repeat");
  const required = Array(Number(min)).fill(part);
  if (!max) return comma ? [...required, make("star", part)] : required;
  return [...required, ...Array(Number(max) - Number(min)).fill(make("choice", part, make("sequence")))];
}

/** @param {string} token */
function character(token) {
  try {
    return new RegExp(token, "u");
  } catch (error) {
    // Unicode mode rejects needless escapes, such as `\-`, but only that mode knows properties.
    if (/\\[pPu]\{/.test(token)) throw error;
    return new RegExp(token);
  }
}

module.exports = { parse };

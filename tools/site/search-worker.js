// Answers the messages of the theme's search dialog. build.py appends this file to search.js.
/* global self, Index */
"use strict";

const [SET_UP, READY, QUERY, RESULT] = [0, 1, 2, 3];
const PAGE_SIZE = 10;
let index;

/** The theme expects the ranges of a field in order and without overlaps, and their lengths as `value`. */
function highlight(ranges, field) {
  const kept = [];
  for (const { start, end } of ranges.filter((one) => one.field === field).sort((a, b) => a.start - b.start)) {
    if (start >= (kept.at(-1)?.end ?? 0)) kept.push({ start, end, value: end - start });
  }
  return { field, value: { highlight: { ranges: kept } } };
}

function respond({ input, page }) {
  const results = index.search(input);
  const [from, end] = [page?.from ?? 0, (page?.from ?? 0) + PAGE_SIZE];
  return {
    items: results
      .slice(from, end)
      .map(({ id, ranges }) => ({ id, matches: [highlight(ranges, "title"), highlight(ranges, "text")] })),
    pagination: {
      total: results.length,
      prev: from > 0 ? { from: from - PAGE_SIZE } : undefined,
      next: end < results.length ? { from: end } : undefined,
    },
  };
}

self.onmessage = ({ data: { type, data } }) => {
  if (type === SET_UP) {
    index = new Index(data.items);
    self.postMessage({ type: READY });
  } else if (type === QUERY) self.postMessage({ type: RESULT, data: respond(data) });
};

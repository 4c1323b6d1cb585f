// The site's search worker. It replaces the theme's, which has no synonyms and requires every word.
// build.py defines `vocabulary` from synonyms.txt and the contents, and search-worker.js answers the theme.
/* global vocabulary */
"use strict";

const STOP_WORDS = new Set(`a about an and are as at be between by can did do does for from how i if in into is it its
  me my of on only or s should so that the their them then there this to use using want we what when where which why
  will with you your`.split(/\s+/));
/** How much a section's title counts, compared with its text and with its page's title and line in the contents. */
const TITLE_WEIGHT = 1.3;
/** How much a match counts, compared with the word that was typed. */
const [SYNONYM, PREFIX, MISSPELLING] = [0.9, 0.7, 0.6];
/** The reference and the contents mention every term, but the guides explain them. */
const PAGE_WEIGHTS = [[/^index\./, 0.4], [/^reference\//, 0.75], [/^operate\//, 0.95]];
/** A word that is in fewer than one of this many sections counts no more, because it may be there by chance. */
const MAX_RARITY = 50;
const MAX_WORDS = 12;

/** Removes the endings of English plurals and verbs, so that "retries" finds "retry" and "retried". */
function stem(word) {
  if (word.length <= 3) return word;
  const singular = word.replace(/ie[sd]$/, "y").replace(/(?<![su])s$/, "");
  const root = singular.replace(/(?<=[aeiouy].+)(ing|(?<!e)ed|(?<=ion)al|(?<=ll)ation|(?<=.{6})ment)$/, "");
  return root.replace(/(?<=...)e$/, "").replace(/(?<=..)([glmnprt])\1$/, "$1");
}

/** Returns the words of a text with their offsets, without HTML's tags and entities. */
function tokenize(html) {
  return [...html.matchAll(/<[^>]*>|&#?\w+;|([\p{L}\p{N}]+)/gu)].flatMap(({ 1: found, index: start }) => {
    const word = found?.toLowerCase();
    return word && !STOP_WORDS.has(word) ? [{ word, term: stem(word), start, end: start + found.length }] : [];
  });
}

const termsOf = (text) => tokenize(text).map(({ term }) => term);
const hasPhraseAt = (tokens, index, phrase) => phrase.every((term, offset) => tokens[index + offset]?.term === term);

/** Whether two words differ by one added, replaced or swapped letter. */
function isMisspelling(one, other) {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same += 1;
  const [a, b] = [one.slice(same), other.slice(same)];
  const isSwap = a[0] === b[1] && a[1] === b[0] && a.slice(2) === b.slice(2);
  return isSwap || a.slice(1) === b.slice(1) || a.slice(1) === b || a === b.slice(1);
}

/**
 * Ranks sections with BM25. A query consists of concepts. A concept is a word or a phrase, and each of its
 * alternatives is a phrase of the manual with a weight.
 */
// eslint-disable-next-line no-unused-vars -- search-worker.js uses the class.
class Index {
  /** For each term, the sections that contain it. */
  #postings = new Map();
  /** The term of each word in the manual and in the synonyms. */
  #words = new Map();
  #synonyms = new Map();
  #sections;
  #averageLength;

  constructor(items) {
    const titles = new Map();
    // The theme passes absolute URLs, and the first one is that of the site's index.html.
    const rootLength = items[0].location.lastIndexOf("/") + 1;
    this.#sections = items.map(({ location, title, text }, id) => {
      const path = location.slice(rootLength).split("#")[0];
      const isTop = !titles.has(path);
      if (isTop) titles.set(path, tokenize(`${title} ${vocabulary.summaries[path] ?? ""}`));
      const fields = { title: tokenize(title), page: titles.get(path), text: tokenize(text) };
      const weight = PAGE_WEIGHTS.find(([pattern]) => pattern.test(path))?.[1] ?? 1;
      const section = { id, path, isTop, fields, weight };
      for (const { word, term } of Object.values(fields).flat()) {
        this.#words.set(word, term);
        if (!this.#postings.has(term)) this.#postings.set(term, new Set());
        this.#postings.get(term).add(section);
      }
      return section;
    });
    this.#averageLength = this.#sections.reduce((sum, { fields }) => sum + fields.text.length, 0) / items.length;
    for (const [typed, meant] of vocabulary.synonyms) {
      for (const tokens of typed.map(tokenize)) {
        const key = tokens.map(({ term }) => term).join(" ");
        this.#synonyms.set(key, [...(this.#synonyms.get(key) ?? []), ...meant.map(termsOf)]);
        if (tokens.length === 1) this.#words.set(tokens[0].word, key);
      }
    }
  }

  /** Returns the matching sections, best first, with the ranges to highlight in their titles and texts. */
  search(query) {
    const results = new Map();
    let total = 0;
    for (const alternatives of this.#concepts(tokenize(query.replace(/n['’]t\b/gi, " not")).slice(0, MAX_WORDS))) {
      const matches = this.#matches(alternatives);
      const rarity = matches.size > 0 ? Math.log(Math.min((this.#sections.length + 1) / matches.size, MAX_RARITY)) : 0;
      total += rarity;
      for (const [section, { score, ranges }] of matches) {
        if (!results.has(section)) results.set(section, { section, score: 0, covered: 0, ranges: [] });
        const result = results.get(section);
        result.score += score * rarity;
        result.covered += rarity;
        result.ranges.push(...ranges);
      }
    }
    // A section may lack some words, but the rarer those are, the lower it ranks.
    for (const result of results.values()) result.score *= result.section.weight * (result.covered / total) ** 2;
    const ranked = [...results.values()].sort((a, b) => b.score - a.score);
    return ranked
      .filter(({ score }) => score >= ranked[0].score / 8)
      .map(({ section, ranges }) => ({ id: section.id, ranges }));
  }

  /** Splits a query into concepts, and prefers the longest phrase that has synonyms. */
  #concepts(tokens) {
    for (let count = tokens.length; count > 0; count -= 1) {
      const phrase = tokens.slice(0, count).map(({ term }) => term);
      if (count > 1 && !this.#synonyms.has(phrase.join(" "))) continue;
      const spellings = count > 1 ? [{ phrase, weight: 1 }] : this.#spellings(tokens[0]);
      const synonyms = spellings.flatMap((typed) => {
        const meant = this.#synonyms.get(typed.phrase.join(" ")) ?? [];
        return meant.map((one) => ({ phrase: one, weight: typed.weight * SYNONYM }));
      });
      return [[...spellings, ...synonyms], ...this.#concepts(tokens.slice(count))];
    }
    return [];
  }

  /** Only an unknown word counts as the start of a word, and only if there is none, as a misspelling. */
  #spellings({ word, term }) {
    if (this.#postings.has(term) || this.#synonyms.has(term)) return [{ phrase: [term], weight: 1 }];
    const find = (weight, matches) => {
      const terms = [...this.#words].flatMap(([known, itsTerm]) => (matches(known) ? [itsTerm] : []));
      return [...new Set(terms)].map((one) => ({ phrase: [one], weight }));
    };
    const longer = find(PREFIX, (known) => known.startsWith(word));
    return longer.length > 0 || word.length < 5 ? longer : find(MISSPELLING, (known) => isMisspelling(word, known));
  }

  /** Returns the score and the ranges of each section that has one of a concept's alternatives. */
  #matches(alternatives) {
    const matches = new Map();
    for (const { phrase, weight } of alternatives) {
      for (const section of this.#postings.get(phrase[0]) ?? []) {
        const match = matches.get(section) ?? { counts: { title: 0, page: 0, text: 0 }, ranges: [] };
        for (const [field, tokens] of Object.entries(section.fields)) {
          tokens.forEach(({ start }, index) => {
            if (!hasPhraseAt(tokens, index, phrase)) return;
            match.counts[field] += weight;
            match.ranges.push({ field, start, end: tokens[index + phrase.length - 1].end });
            matches.set(section, match);
          });
        }
      }
    }
    for (const [section, match] of matches) match.score = this.#score(section, match.counts);
    return matches;
  }

  #score({ fields, isTop }, { title, page, text }) {
    const saturation = 1.2 * (0.5 + (0.5 * fields.text.length) / this.#averageLength);
    // A word says more about a section the fewer other words its title has.
    const share = (Math.min(title, 1) * (1 + 1 / Math.max(fields.title.length, 1))) / 2;
    const ofPage = Math.min(page, 1) * (isTop ? 1 : 0.7);
    return TITLE_WEIGHT * share + ofPage + text / (text + saturation);
  }
}

"use strict";

const globals = `AbortController AbortSignal Buffer DOMException URL URLSearchParams clearTimeout console performance
  process setImmediate setInterval setTimeout __dirname`.split(/\s+/);

// conda-forge has ESLint without @eslint/js, so the recommended rules are taken from ESLint itself.
const { builtinRules } = require.main.require("eslint/use-at-your-own-risk");
const recommended = [...builtinRules].filter(([, rule]) => rule.meta.docs.recommended).map(([name]) => name);
const further = ["eqeqeq", "no-var", "prefer-const", "no-throw-literal", "strict", "semi", "no-trailing-spaces"];

module.exports = [
  { ignores: ["api"] },
  {
    languageOptions: {
      ecmaVersion: 2022,
      sourceType: "commonjs",
      globals: Object.fromEntries(globals.map((name) => [name, "readonly"])),
    },
    rules: {
      ...Object.fromEntries([...recommended, ...further].map((name) => [name, "error"])),
      "max-len": ["error", 120],
      "max-lines": ["error", 250],
    },
  },
];

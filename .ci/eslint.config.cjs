// The settings of `make eslint`. It checks every script that is not listed under `ignores`.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
  {ignores: [".*/", "build/", "dist/", "htmlcov/"]},
  js.configs.recommended,
  {
    // The package's scripts share one block of a page, and list their names in `global` and `exported` comments.
    languageOptions: {ecmaVersion: 2022, sourceType: "script", globals: globals.browser},
    rules: {"no-shadow": "error", "no-use-before-define": "error", "no-var": "error", "prefer-const": "error"},
  },
  {files: ["tools/site/live/*.js", "**/*.mjs"], languageOptions: {sourceType: "module"}},
  {
    // These older scripts are not checked.
    ignores: [
      "tools/site/live/{answers,cells,failures,first,interpreter,keys,lesson,live,pages,python,unpack}.js",
      "tools/slides/slides.js",
    ],
  },
];

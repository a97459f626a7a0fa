import js from '@eslint/js';
import globals from 'globals';

export default [
  { ignores: ['**/vendor/', 'console/vendor.js', '**/node_modules/'] },
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2024, sourceType: 'module', globals: { ...globals.browser } },
    rules: {
      complexity: ['error', 20],
      curly: 'error',
      eqeqeq: 'error',
      'max-len': ['error', { code: 120, ignoreStrings: true, ignoreTemplateLiterals: true }],
      'max-lines': ['error', 350],
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      quotes: ['off'],
    },
  },
  { files: ['console/**', 'conformance/**'], languageOptions: { globals: { ...globals.node } } },
];

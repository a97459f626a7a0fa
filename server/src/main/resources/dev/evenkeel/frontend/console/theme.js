// The colour theme, which the browser remembers. The page loads this module before its first paint.

import { html, useState } from './vendor/preact.js';

const STORAGE_KEY = 'evenkeel-theme';
const THEMES = ['system', 'light', 'dark'];

const { style } = document.documentElement;

/** @param {string | null} theme */
function apply(theme) {
  style.colorScheme = theme === 'light' || theme === 'dark' ? theme : '';
}

/** @param {(storage: Storage) => void} use */
function withStorage(use) {
  try {
    use(localStorage);
  } catch {
    // If the browser blocks site data, the theme lasts until the next reload.
  }
}

withStorage((storage) => apply(storage.getItem(STORAGE_KEY)));

export function Theme() {
  const [theme, setTheme] = useState(style.colorScheme || 'system');
  const change = () => {
    const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
    setTheme(next);
    apply(next);
    withStorage((storage) => storage.setItem(STORAGE_KEY, next));
  };
  return html`<button type="button" class="quiet" title=${`Theme: ${theme}`} aria-label=${`Theme: ${theme}`}
    onClick=${change}>◐</button>`;
}

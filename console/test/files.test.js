import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { PAGE } from './page.js';

/** @param {string} name */
const text = (name) => readFileSync(fileURLToPath(new URL(`${PAGE}/${name}`, import.meta.url)), 'utf8');

/** Collects the transitive imports of a module. @param {string} name @param {Set<string>} found */
function follow(name, found) {
  for (const [, from] of text(name).matchAll(/^(?:import|export) [^;]*?from '\.\/([^']+)';/gms)) {
    if (!found.has(from)) {
      found.add(from);
      follow(from, found);
    }
  }
  return found;
}

test('preloads every module, so that the browser fetches them in parallel', () => {
  const fetched = [...text('index.html').matchAll(/rel="modulepreload" href="([^"]+)"/g)].map(([, name]) => name);
  assert.deepEqual(fetched, [...follow('main.js', new Set())].sort());
});

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { PAGE } from './page.js';

/** @param {string} name */
const text = (name) => readFileSync(fileURLToPath(new URL(`${PAGE}/${name}`, import.meta.url)), 'utf8');

/** Collects the transitive imports of a module. @param {string} name @param {Set<string>} found */
function follow(name, found) {
  for (const [, relative] of text(name).matchAll(/^(?:import|export) [^;]*?from '(\.[^']+)';/gms)) {
    const from = posix.join(posix.dirname(name), relative);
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

test('all files together have less than 200 KB when compressed', () => {
  const files = ['index.html', 'style.css', 'main.js', ...follow('main.js', new Set())];
  assert.ok(files.reduce((sum, name) => sum + gzipSync(text(name), { level: 1 }).length, 0) < 200_000);
});

test('every alarm in the manual has a remedy', async () => {
  const manual = readFileSync(new URL('../../docs/operate/alarms.md', import.meta.url), 'utf8');
  const alarms = [...manual.split('## Runbook')[1].matchAll(/^### (\w+)$/gm)].map(([, name]) => name);
  assert.deepEqual(Object.keys((await import(`${PAGE}/cluster/remedies.js`)).REMEDIES), alarms);
});

// Starts a browser and servers for the tests.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { after } from 'node:test';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import { COMMAND, browserPath, call, cleanUp } from './servers.js';

export { call, createTable, evenkeel, freePort, kill, until } from './servers.js';

export const ENDPOINT = process.env.EVENKEEL_ENDPOINT;
const PICTURES = process.env.EVENKEEL_PICTURES;

const noBrowser = !browserPath && 'Chromium is not installed';
export const noEndpoint = noBrowser || (!ENDPOINT && 'EVENKEEL_ENDPOINT is not set');
export const noCommand = noBrowser || (COMMAND.length === 0 && 'EVENKEEL_COMMAND is not set');

let browser;

/** The errors that any page has reported. */
const pageErrors = [];

after(async () => {
  await browser?.close();
  await cleanUp();
  assert.deepEqual(pageErrors, []);
});

/** @param {object} [options] of the browser context */
export async function newPage(options = {}) {
  browser ??= await chromium.launch({ executablePath: browserPath });
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
  page.on('pageerror', (error) => pageErrors.push(error.stack));
  // Chromium also logs every HTTP error response, and some of those are expected.
  page.on('console', (message) => message.type() === 'error' && !message.text().startsWith('Failed to load')
    && pageErrors.push(message.text()));
  page.setDefaultTimeout(60_000);
  page.button = (name) => page.getByRole('button', { name, exact: true });
  page.closed = () => page.waitForFunction(() => !document.querySelector('dialog'));

  // A new view appears some time after the URL changes. Until then, a locator would match the previous view.
  await page.addInitScript(() => {
    const record = () => { globalThis.shownHash = location.hash; };
    record();
    addEventListener('hashchange', () => setTimeout(() => setTimeout(record)));
  });
  const shown = () => page.waitForFunction(() => globalThis.shownHash === location.hash);
  page.follow = (link) => link.click().then(shown);
  page.visit = (url) => page.goto(url).then(shown);
  return page;
}

/**
 * Returns the functions that call a test server, inject a fault there, and open a page of its console.
 * @param {string} endpoint @param {{visit: (url: string) => Promise<unknown>}} page
 */
export function shortcuts(endpoint, page) {
  const api = (operation, body = {}) => call(endpoint, operation, body);
  return {
    api,
    fault: (Kind, more) => api('EvenkeelAdmin_1.AddFault', { Kind, ...more }),
    visit: (path) => page.visit(`${endpoint}/console/#/${path}`),
  };
}

/** Checks the page for accessibility and for overflow at 360 pixels, and saves screenshots if requested. */
export async function inspect(page, name) {
  await page.waitForFunction(() => !document.querySelector('.loading'));
  await page.evaluate(`globalThis.axe || (() => { ${axe.source} })(); undefined`);
  const isDialog = await page.locator('dialog').count() > 0;
  for (const [layout, colorScheme, width] of [['narrow', 'light', 360], ['dark', 'dark', 1280], ['light', 'light', 1280]]) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height: 800 });
    await page.evaluate(() => new Promise((resume) => requestAnimationFrame(() => requestAnimationFrame(resume))));
    if (PICTURES) {
      mkdirSync(PICTURES, { recursive: true });
      await page.screenshot({ path: join(PICTURES, `${name}-${layout}.png`), fullPage: !isDialog });
    }
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, `${name} overflows`);
  }
  const violations = await page.evaluate(async () => (await globalThis.axe.run({ runOnly: ['wcag2a', 'wcag2aa'] }))
    .violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 120)}`)));
  assert.deepEqual(violations, [], name);
}

// Starts a browser and servers for the tests.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

export const ENDPOINT = process.env.EVENKEEL_ENDPOINT;
const PICTURES = process.env.EVENKEEL_PICTURES;
const COMMAND = process.env.EVENKEEL_COMMAND?.split('\n');

const browserPath = [process.env.CHROMIUM ?? '', ...(process.env.PATH ?? '').split(delimiter)
  .flatMap((directory) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(directory, name)))]
  .find((path) => path !== '' && existsSync(path));

const noBrowser = !browserPath && 'Chromium is not installed';
export const noEndpoint = noBrowser || (!ENDPOINT && 'EVENKEEL_ENDPOINT is not set');
export const noCommand = noBrowser || (!COMMAND && 'EVENKEEL_COMMAND is not set');

const directory = mkdtempSync(join(tmpdir(), 'evenkeel-console'));
const children = [];
let browser;

/** The errors that any page has reported. */
const pageErrors = [];

after(async () => {
  await browser?.close();
  await Promise.all(children.map(kill));
  rmSync(directory, { recursive: true });
  assert.deepEqual(pageErrors, []);
});

export async function newPage() {
  browser ??= await chromium.launch({ executablePath: browserPath });
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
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

/** Calls an operation on a server without access keys. */
export async function call(endpoint, operation, body) {
  const response = await fetch(`${endpoint}/console/api`, {
    method: 'POST',
    headers: { 'X-Amz-Target': operation.includes('.') ? operation : `DynamoDB_20120810.${operation}` },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  const text = await response.text();
  assert.ok(response.ok, `${operation}: ${text}`);
  return text ? JSON.parse(text) : {};
}

/** Creates a table with the string key `id`, and waits until it is active. */
export async function createTable(endpoint, TableName, more = {}) {
  await call(endpoint, 'CreateTable', { TableName, BillingMode: 'PAY_PER_REQUEST',
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }], AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }], ...more });
  await until(async () => (await call(endpoint, 'DescribeTable', { TableName })).Table.TableStatus === 'ACTIVE');
}

/** Waits until the condition holds without an error. */
export async function until(condition) {
  for (const end = Date.now() + 120_000; !await condition().catch(() => false); await sleep(200)) {
    assert.ok(Date.now() < end, `timed out waiting for ${condition}`);
  }
}

export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Runs `evenkeel` in a temporary directory. */
export function evenkeel(...words) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('EVENKEEL_')));
  const log = openSync(join(directory, 'output'), 'a');
  children.push(spawn(COMMAND[0], [...COMMAND.slice(1), ...words.map(String)], { cwd: directory, env, stdio: ['ignore', log, log] }));
  return children.at(-1);
}

export async function kill(child) {
  if (child.exitCode === null && child.signalCode === null) {
    await Promise.all([once(child, 'exit'), child.kill('SIGKILL')]);
  }
}

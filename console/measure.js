// Measures the console against a running server on Linux: node measure.js ENDPOINT PID [TABLE]
// The targets are a first paint within 500 ms, and at most 1% of a server core per open page.

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from 'playwright-core';

const [endpoint, pid, table] = process.argv.slice(2);
const RUNS = 5;
const IDLE_MILLIS = 30_000;
/** The cost of one console is smaller than the variation of an idle server. */
const CONSOLES = 5;
const PAGES = ['', 'overview', 'cluster', 'verification',
  ...(table ? ['items', 'traffic', 'partitions'].map((tab) => `table/${table}/${tab}`) : [])];

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium' });

/** @param {string} name @param {number[]} values @param {string} unit */
function report(name, values, unit) {
  const sorted = values.toSorted((a, b) => a - b).map((value) => Number(value.toPrecision(3)));
  console.log(`${name}: ${sorted[sorted.length >> 1]} ${unit} (range ${sorted[0]} to ${sorted.at(-1)})`);
}

/** Loads a page with an empty cache. @param {string} path */
async function load(path) {
  const page = await browser.newPage();
  await page.goto(`${endpoint}/console/#/${path}`);
  await page.waitForFunction(() => document.querySelector('h1') && !document.querySelector('.loading')
    && performance.getEntriesByName('first-contentful-paint').length > 0);
  const timings = await page.evaluate(async () => {
    const complete = performance.now();
    /** @type {number[]} */
    const tasks = [];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map((each) => each.duration)))
      .observe({ type: 'longtask', buffered: true });
    await new Promise((resume) => setTimeout(resume, 500));
    const files = performance.getEntriesByType('resource').filter((each) => each.initiatorType !== 'fetch');
    return {
      paint: performance.getEntriesByName('first-contentful-paint')[0].startTime,
      complete,
      task: Math.max(0, ...tasks),
      kilobytes: files.reduce((sum, each) => sum + each.encodedBodySize, 0) / 1000,
    };
  });
  await page.close();
  return timings;
}

/** Returns the server's CPU use, in percent of a core. */
async function cpuPercent() {
  const ticks = () => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
    return Number(fields[11]) + Number(fields[12]);
  };
  const before = ticks();
  await sleep(IDLE_MILLIS);
  return (ticks() - before) / (IDLE_MILLIS / 1000);
}

for (const path of PAGES) {
  const runs = [];
  while (runs.length < RUNS) {
    runs.push(await load(path));
  }
  for (const [name, unit] of [['paint', 'ms'], ['complete', 'ms'], ['task', 'ms'], ['kilobytes', 'KB']]) {
    report(`/${path} ${name}`, runs.map((run) => run[name]), unit);
  }
}

const [closed, added] = [[], []];
while (added.length < RUNS) {
  closed.push(await cpuPercent());
  const pages = await Promise.all(Array.from({ length: CONSOLES }, () => browser.newPage()));
  for (const page of pages) {
    await page.goto(`${endpoint}/console/#/overview`, { waitUntil: 'networkidle' });
  }
  added.push((await cpuPercent() - closed.at(-1)) / CONSOLES);
  await Promise.all(pages.map((page) => page.close()));
}
report('CPU without a console', closed, '%');
report('CPU added by each open Overview page', added, '%');
await browser.close();

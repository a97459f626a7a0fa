// Loads the samples that the charts show.

import { html } from '../vendor/preact.js';
import { admin } from '../api.js';
import { usePoll } from '../poll.js';
import { linkTo } from '../route.js';

/** @typedef {import('./plot.js').Series} Series */

/** The monitors keep this many minutes in memory. A longer period comes from the availability history. */
export const RECENT_MINUTES = 60;

const SHORTEST_MILLIS = 120_000;
const WINDOW_SECONDS = 300;
const THROTTLES = ['ProvisionedThroughputExceededException', 'RequestLimitExceeded', 'ThrottlingException'];

/** @type {Record<number, string>} */
const PERIODS = { 5: '5 min', 15: '15 min', 60: '1 hour', 1440: '24 hours' };

/** @param {{ path: string[], query: object, minutes: number, max?: number }} props */
export const Periods = ({ path, query, minutes, max = Infinity }) => html`<nav class="periods" aria-label="Period">${
  Object.keys(PERIODS).map(Number).filter((each) => each <= max).map((each) => html`<a
    href=${linkTo(path, { ...query, minutes: each })} aria-current=${each === minutes}>${PERIODS[each]}</a>`)}</nav>`;

/**
 * Polls the traffic of the region, a table or an index. After the first time, it requests only the new samples.
 *
 * @param {{ TableName?: string, IndexName?: string }} subject @param {number} minutes
 */
export function useSeries(subject, minutes) {
  const isRecent = minutes <= RECENT_MINUTES;
  return usePoll(async (signal, /** @type {Series | undefined} */ previous) => {
    const FromMillis = isRecent ? previous?.to ?? 0 : Date.now();
    const { intervalMillis, toMillis, intervals, events, eventsSinceMillis } =
      await admin('DescribeActivity', { ...subject, FromMillis }, signal);
    if (!isRecent) {
      return { ...await history(minutes, signal), events, eventsSinceMillis };
    }
    const samples = [...previous?.samples ?? [], ...intervals]
      .filter((each) => each.millis >= toMillis - minutes * 60_000);
    // A cluster that has just started has nothing to show for most of the period.
    const from = Math.min(samples[0]?.millis ?? toMillis, toMillis - SHORTEST_MILLIS);
    return { from, to: toMillis, step: intervalMillis, samples, events, eventsSinceMillis };
  }, isRecent ? 5000 : 60_000, [subject, minutes]);
}

/** @param {number} minutes @param {AbortSignal} signal */
async function history(minutes, signal) {
  const report = await admin('DescribeAvailability', { SinceSeconds: minutes * 60, Windows: true }, signal);
  const step = WINDOW_SECONDS * 1000;
  // The current window is incomplete, so its rates would be too low.
  const to = Math.floor(Date.parse(report.to) / step) * step;
  const samples = new Map();
  for (const { start, source, access, requests, failures, errors, latencyMillis } of report.windows) {
    const millis = Date.parse(start);
    if (source === 'server' && millis < to) {
      const sample = samples.get(millis) ?? { millis, failures: 0, throttled: 0 };
      sample[`${access}s`] = requests / WINDOW_SECONDS;
      sample[`${access}LatencyMillis`] = latencyMillis;
      sample.failures += failures / WINDOW_SECONDS;
      sample.throttled += THROTTLES.reduce((sum, name) => sum + (errors[name] ?? 0), 0) / WINDOW_SECONDS;
      samples.set(millis, sample);
    }
  }
  return { from: Date.parse(report.from), to, step, samples: [...samples.values()] };
}

/** Reads a rate. An absent one is zero, unless the sample has only the highest rates. @param {string} name */
export const rate = (name) => (/** @type {any} */ sample) => sample[name] ?? (sample.truncated ? undefined : 0);

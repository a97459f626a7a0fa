// Keeps a view up to date, and shows what could not be read.

import { html, useEffect, useState } from './vendor/preact.js';
import { clock } from './format.js';

/** Longer than any operation waits for a quorum. */
const TIMEOUT_MILLIS = 15_000;

/**
 * @typedef {object} Polled
 * @property {any} result the latest result; undefined while loading and after an error, so that nothing stale is shown
 * @property {Error | undefined} error
 * @property {number | undefined} knownMillis the time of the last success
 * @property {() => void} refresh
 */

/**
 * Loads a value now and again after each delay. It pauses while the page is hidden, and stops if access is denied.
 *
 * @param {(signal: AbortSignal, previous: any) => Promise<any>} load
 * @param {number} delayMillis 0 to load only once
 * @param {unknown[]} inputs a change discards the result
 * @returns {Polled}
 */
export function usePoll(load, delayMillis, inputs) {
  const key = JSON.stringify(inputs);
  const [state, setState] = useState(/** @type {Partial<Polled> & { key: string }} */ ({ key }));
  const [refreshes, setRefreshes] = useState(0);
  useEffect(() => {
    const end = new AbortController();
    /** @type {any} */
    let previous;
    /** @type {number | undefined} */
    let knownMillis;
    const run = async () => {
      do {
        try {
          previous = await load(AbortSignal.any([end.signal, AbortSignal.timeout(TIMEOUT_MILLIS)]), previous);
          knownMillis = Date.now();
          show({ result: previous });
        } catch (error) {
          show({ error: /** @type {Error} */ (error) });
          if (/** @type {any} */ (error).type === 'AccessDeniedException') {
            return;
          }
        }
        await visibleAfter(delayMillis);
      } while (delayMillis > 0 && !end.signal.aborted);
    };
    const show = (/** @type {Partial<Polled>} */ outcome) =>
      end.signal.aborted || setState({ key, knownMillis, ...outcome });
    run();
    return () => end.abort();
  }, [key, refreshes]);
  const { result, error, knownMillis } = state.key === key ? state : /** @type {Partial<Polled>} */ ({});
  return { result, error, knownMillis, refresh: () => setRefreshes((before) => before + 1) };
}

/** @param {number} delayMillis */
async function visibleAfter(delayMillis) {
  await new Promise((resume) => setTimeout(resume, delayMillis));
  if (document.hidden) {
    await new Promise((resume) => document.addEventListener('visibilitychange', resume, { once: true }));
  }
}

/**
 * Shows a polled value, or why it is not known.
 *
 * @param {Polled} polled @param {(result: any) => any} view
 */
export function whenKnown({ result, error, knownMillis }, view) {
  if (error) {
    return html`<p class="not-known" role="status"><strong>Unknown.</strong> ${error.message}${
      knownMillis ? ` (last read at ${clock(knownMillis)})` : ''}</p>`;
  }
  return result === undefined ? html`<p class="muted loading">Loading…</p>` : view(result);
}

// Runs the steps that the server names during a sweep or a race.
/** @import { RaceOptions, Step, SweepOptions } from '../types/index.js' */
/** @typedef {(route: string, request?: object) => Promise<any>} Call */
const { AsyncLocalStorage } = require('node:async_hooks');
const { subscribe, unsubscribe } = require('node:diagnostics_channel');
const { rejectUnknown } = require('./options.js');

const REQUESTS = 'http.client.request.created';
const COMMON_OPTIONS = ['check', 'before', 'maxRuns', 'only', 'accept'];

/** @type {AsyncLocalStorage<string>} The tag of the race's action that is running. */
const tags = new AsyncLocalStorage();

/** @param {unknown} message */
function addTag(message) {
  const { request } = /** @type {{ request: import('node:http').ClientRequest }} */ (message);
  const tag = tags.getStore();
  if (tag && request.hasHeader('X-Amz-Target')) {
    request.setHeader('X-Evenkeel-Action', tag);
  }
}

/**
 * @param {Step | undefined} check
 * @returns {Step}
 */
function asserting(check) {
  return async () => {
    if ((await check?.()) === false) {
      throw new Error('check returned false');
    }
  };
}

/** @param {unknown[]} steps */
function requireFunctions(steps) {
  if (steps.some((step) => typeof step !== 'function')) {
    throw new TypeError('pass each action and check as a function, without calling it');
  }
}

/**
 * @param {Call} call
 * @param {SweepOptions} options
 * @param {Record<string, (id: number) => unknown>} steps
 * @param {string[]} [names] of a race's actions
 * @returns {Promise<string>}
 */
async function run(call, { check, before, afterFailure, repeat, maxRuns, only, skip, accept }, steps, names) {
  requireFunctions([check, before, afterFailure].filter((step) => step !== undefined));
  /** @type {typeof steps} */
  const all = { ...steps, before: () => before?.(), check: asserting(check), 'after-failure': asserting(afterFailure) };
  let state = await call('sweep-start', {
    MaxRuns: maxRuns,
    Only: only,
    Skip: skip,
    Accept: accept,
    Steps: [before && 'before', afterFailure && 'after-failure', repeat && 'repeat'].filter(Boolean),
    Actions: names,
  });
  const SweepId = state.id;
  let cause;
  while (!state.done) {
    let error;
    let failure;
    try {
      await all[state.step](SweepId);
    } catch (thrown) {
      [error, failure] = [thrown, String(thrown)];
    }
    state = await call('sweep-check', { SweepId, Error: failure });
    if (!state.step) {
      cause ??= error;
      state = await call('sweep-continue', { SweepId });
    }
  }
  if (!state.passed) {
    throw new Error(state.report, { cause });
  }
  return state.report;
}

/**
 * @param {Call} call
 * @param {Step} action
 * @param {Step | SweepOptions} [checkOrOptions]
 * @param {SweepOptions} [more]
 * @returns {Promise<string>}
 */
async function sweep(call, action, checkOrOptions = {}, more = {}) {
  const known = [...COMMON_OPTIONS, 'afterFailure', 'repeat', 'skip'];
  const first = typeof checkOrOptions === 'function' ? { check: checkOrOptions } : checkOrOptions;
  [first, more].forEach((options) => rejectUnknown('sweep()', options, known));
  requireFunctions([action]);
  return run(call, { ...first, ...more }, { action: () => action(), repeat: () => action() });
}

/**
 * @param {Call} call
 * @param {(Step | RaceOptions)[]} given the actions, the check, and optionally the options
 * @returns {Promise<string>}
 */
async function race(call, given) {
  const options = typeof given.at(-1) === 'function' ? {} : /** @type {RaceOptions} */ (given.pop() ?? {});
  rejectUnknown('race()', options, COMMON_OPTIONS.slice(1));
  requireFunctions(given);
  const actions = /** @type {Step[]} */ (given);
  const check = actions.pop();
  if (actions.length < 2) {
    throw new TypeError('race() needs at least two actions, and then a check');
  }
  /** @type {(SweepId: number, action: Step, ActionNumber: number) => Promise<void>} */
  async function runAction(SweepId, action, ActionNumber) {
    const { tag } = await call('action-begin', { SweepId, ActionNumber });
    let failure;
    try {
      await tags.run(tag, action);
    } catch (error) {
      failure = String(error);
    }
    await call('action-end', { SweepId, ActionNumber, Error: failure });
  }
  // Each race has its own listener, so that one that ends leaves the others alone.
  const listener = (/** @type {unknown} */ message) => addTag(message);
  subscribe(REQUESTS, listener);
  try {
    return await run(
      call,
      { ...options, check },
      { actions: (id) => Promise.all(actions.map((action, index) => runAction(id, action, index + 1))) },
      actions.map((action) => action.name),
    );
  } finally {
    unsubscribe(REQUESTS, listener);
  }
}

module.exports = { race, sweep };

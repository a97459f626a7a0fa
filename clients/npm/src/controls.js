// The test controls of one server.
/** @import { Evenkeel, SweepOptions } from '../types/index.js' */
const { post } = require('./post.js');

/**
 * @param {string} body an error response
 * @returns {string | undefined}
 */
function reason(body) {
  try {
    const error = JSON.parse(body);
    return error.message ?? error.Message;
  } catch {
    return undefined;
  }
}

/** @param {string} warning */
function warn(warning) {
  console.warn(`Evenkeel warning: ${warning}`);
}

/**
 * Calls the admin API, and passes on the warnings of its response.
 * @param {string} endpoint
 * @param {string | undefined} database the access key and region, for a server that isolates them
 * @param {(warning: string) => void} onWarning
 * @returns {(action: string, request?: object) => Promise<any>}
 */
function caller(endpoint, database, onWarning = warn) {
  return async (action, request = {}) => {
    const headers = database ? { 'X-Evenkeel-Database': database } : {};
    const { status, body } = await post(new URL(`/admin/v1/${action}`, endpoint), request, headers);
    if (status !== 200) {
      throw new Error(`Evenkeel rejected ${action}: ${reason(body) ?? `status ${status}`}`);
    }
    const response = JSON.parse(body);
    for (const warning of response.warnings ?? []) {
      onWarning(warning);
    }
    return response;
  };
}

/** Returns the database that the SDK uses after configureSdk(). */
function sdkDatabase(variables = process.env) {
  return `any/${variables.AWS_REGION || 'local'}`;
}

/**
 * Prints the new warnings, and returns the requests of a failed test as text.
 * @param {ReturnType<typeof caller>} call
 * @param {boolean} hasFailed
 * @returns {Promise<string>}
 */
async function reportTest(call, hasFailed = false) {
  // A server without test controls has nothing to report, and a dead one has already failed the test.
  const { requests } = await call('test-report', { Failed: hasFailed }).catch(() => ({ requests: [] }));
  return requests.length > 0 ? ['Requests to Evenkeel:', ...requests].join('\n  ') : '';
}

/**
 * @param {ReturnType<typeof caller>} call
 * @param {() => unknown} action
 * @param {SweepOptions} options
 * @returns {Promise<string>}
 */
async function sweep(call, action, { check, maxRuns, only, skip }) {
  const { id } = await call('sweep-start', { MaxRuns: maxRuns, Only: only, Skip: skip });
  let cause;
  for (;;) {
    let failure;
    try {
      await action();
      await call('sweep-check', { SweepId: id });
      if ((await check?.()) === false) {
        throw new Error('check returned false');
      }
    } catch (error) {
      cause ??= error;
      failure = String(error);
    }
    const { done, passed, report } = await call('sweep-continue', { SweepId: id, Error: failure });
    if (done) {
      if (!passed) {
        throw new Error(report, { cause });
      }
      return report;
    }
  }
}

/**
 * @param {string} endpoint
 * @param {() => string} database
 * @returns {Evenkeel}
 */
function controls(endpoint, database = sdkDatabase) {
  /** @type {ReturnType<typeof caller>} */
  const call = (action, request) => caller(endpoint, database())(action, request);
  /** @param {number} id */
  async function strikes(id) {
    const { faults, ended } = await call('faults');
    const fault = [...faults, ...ended].find((each) => each.id === id);
    if (!fault) {
      throw new Error('Evenkeel no longer has this fault, because 100 later ones have ended');
    }
    return fault.struck;
  }
  return {
    endpoint,
    reset: async () => void (await call('reset')),
    save: async () => void (await call('save')),
    async fault(kind, { table, operation, count, fraction, millis, keep } = {}) {
      const { id } = await call('fault-add', {
        Kind: kind,
        TableName: table,
        Operation: operation,
        Count: count,
        Fraction: fraction,
        Millis: millis,
        Keep: keep,
      });
      return { strikes: () => strikes(id) };
    },
    clearFaults: async () => void (await call('fault-clear')),
    closeShards: async (table) => void (await call('close-shards', { TableName: table })),
    async requests() {
      const { requests, dropped } = await call('requests');
      if (dropped > 0) {
        throw new Error(`Evenkeel has dropped the first ${dropped} requests since the reset; reset more often`);
      }
      return requests;
    },
    sweep: (action, options = {}) => sweep(call, action, options),
    database: (accessKey, region) => controls(endpoint, () => `${accessKey}/${region}`),
  };
}

module.exports = { caller, controls, reportTest, sdkDatabase, warn };

// The test controls of one server.
/** @import { Evenkeel } from '../types/index.js' */
const { rejectUnknown } = require('./options.js');
const { post } = require('./post.js');
const { race, sweep } = require('./sweep.js');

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
 * Reports the end of a test, and prints the new warnings.
 * @param {ReturnType<typeof caller>} call
 * @param {{ name: string, hasFailed: boolean }} [test]
 * @returns {Promise<{ requests: string, record?: string }>} the requests of a failed test, and the record for the advice
 */
async function reportTest(call, test) {
  // A server without test controls has nothing to report, and a dead one has already failed the test.
  const { requests = [], record } = await call('test-report', { Test: test?.name, Failed: test?.hasFailed }).catch(
    () => ({}),
  );
  return { requests: requests.length > 0 ? ['Requests to Evenkeel:', ...requests].join('\n  ') : '', record };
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
    async fault(kind, options = {}) {
      rejectUnknown('fault()', options, ['table', 'operation', 'count', 'fraction', 'millis', 'keep']);
      const { table, operation, count, fraction, millis, keep } = options;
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
    sweep: (action, check, options) => sweep(call, action, check, options),
    race: (...given) => race(call, given),
    async asRole(name, action) {
      await call('role', { Function: name });
      try {
        return await action();
      } finally {
        await call('role');
      }
    },
    advice: async (accept) => {
      const { findings, report } = await call('advice', { Accept: accept });
      return { findings, report };
    },
    database: (accessKey, region) => controls(endpoint, () => `${accessKey}/${region}`),
  };
}

module.exports = { caller, controls, reportTest, sdkDatabase, warn };

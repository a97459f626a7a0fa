/** @import { Evenkeel, Options, Server } from '../types/index.js' */
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { post } = require('./post.js');
const { findProgram } = require('./program.js');
const { configureSdk } = require('./sdk.js');

// Generous, because a source checkout builds itself on first start.
const START_TIMEOUT_MILLIS = 600_000;
const POLL_MILLIS = 20;
const LINES_SHOWN = 20;
// Any other EVENKEEL_ variable is meant for a different server.
const INHERITED_VARIABLES = ['EVENKEEL_HEAP', 'EVENKEEL_JAVA_OPTIONS'];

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

/**
 * @param {string} [endpoint]
 * @returns {Evenkeel}
 */
function connect(endpoint = process.env.AWS_ENDPOINT_URL_DYNAMODB) {
  if (!endpoint) {
    throw new Error('no Evenkeel endpoint; pass one to connect(), or use the setup for Jest or Vitest');
  }
  /**
   * @param {string} action
   * @param {object} request
   */
  async function call(action, request) {
    const { status, body } = await post(new URL(`/admin/v1/${action}`, endpoint), request);
    if (status !== 200) {
      throw new Error(`Evenkeel rejected ${action}: ${reason(body) ?? `status ${status}`}`);
    }
  }
  return {
    endpoint,
    reset: () => call('reset', {}),
    fault: (kind, { table, operation, count, fraction, millis } = {}) =>
      call('fault-add', {
        Kind: kind,
        TableName: table,
        Operation: operation,
        Count: count,
        Fraction: fraction,
        Millis: millis,
      }),
    clearFaults: () => call('fault-clear', {}),
    closeShards: (table) => call('close-shards', { TableName: table }),
  };
}

/** @returns {NodeJS.ProcessEnv} */
function serverVariables() {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !name.startsWith('EVENKEEL_') || INHERITED_VARIABLES.includes(name),
  );
  // Pass our PID, because this process may be killed before the server can look up its parent.
  return { ...Object.fromEntries(inherited), EVENKEEL_STARTED_BY: String(process.pid) };
}

/**
 * @param {Options} [options]
 * @returns {Promise<Server>}
 */
async function start({ init, args = [] } = {}) {
  const program = findProgram();
  // The server gets its own data directory and configuration, so that it ignores the project's keys and settings.
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'evenkeel-'));
  const [config, data, log, ready] = ['config', 'data', 'log', 'ready'].map((name) => path.join(directory, name));
  fs.writeFileSync(config, '');
  const flags = ['--in-memory', '--exit-with-parent', '--config', config, '--data-dir', data, '--ready-file', ready];
  if (!args.some((arg) => /^--?port(=|$)/.test(arg))) {
    flags.push('--port', '0');
  }
  if (init?.length) {
    flags.push('--init', [init].flat().join(','));
  }
  const errors = fs.openSync(log, 'w');
  const child = spawn(program, ['start', ...flags, ...args], {
    env: serverVariables(),
    stdio: ['ignore', 'ignore', errors],
  });
  fs.closeSync(errors);

  let failure = '';
  const exited = new Promise((resolve) => {
    child.on('error', (error) => resolve((failure = `cannot be started (${error.message})`)));
    child.on('exit', () => resolve((failure = 'exited during startup')));
  });
  // The server has no data to save, so a graceful shutdown is unnecessary.
  function kill() {
    child.kill('SIGKILL');
    fs.rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  }
  async function stop() {
    process.off('exit', kill);
    child.ref();
    kill();
    await exited;
  }
  process.on('exit', kill);

  for (let waited = 0; !fs.existsSync(ready); waited += POLL_MILLIS) {
    if (failure || waited > START_TIMEOUT_MILLIS) {
      const lines = fs.readFileSync(log, 'utf8').trimEnd().split('\n').slice(-LINES_SHOWN);
      const error = new Error(`${program} ${failure || 'did not become ready in time'}:\n${lines.join('\n')}`);
      await stop();
      throw error;
    }
    await sleep(POLL_MILLIS);
  }
  child.unref();
  return { ...connect(fs.readFileSync(ready, 'utf8').trim()), stop };
}

module.exports = { configureSdk, connect, start };

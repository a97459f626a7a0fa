/** @import { Evenkeel, Options, Server } from '../types/index.js' */
const { spawn } = require('node:child_process');
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { caller, controls, reportTest, sdkDatabase, warn } = require('./controls.js');
const { rejectUnknown } = require('./options.js');
const { findProgram } = require('./program.js');
const { configureSdk } = require('./sdk.js');

// Generous, because a source checkout builds itself on first start.
const START_TIMEOUT_MILLIS = 600_000;
const POLL_MILLIS = 20;
const LINES_SHOWN = 20;
// Any other EVENKEEL_ variable is meant for a different server.
const INHERITED_VARIABLES = ['EVENKEEL_HEAP', 'EVENKEEL_JAVA_OPTIONS'];

/**
 * @param {string} [endpoint]
 * @returns {Evenkeel}
 */
function connect(endpoint = process.env.AWS_ENDPOINT_URL_DYNAMODB) {
  if (!endpoint) {
    throw new Error('no Evenkeel endpoint; pass one to connect(), or use the setup for Jest or Vitest');
  }
  return controls(endpoint);
}

/** @returns {NodeJS.ProcessEnv} */
function serverVariables() {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !name.startsWith('EVENKEEL_') || INHERITED_VARIABLES.includes(name),
  );
  // Pass our PID, because this process may be killed before the server can look up its parent.
  return { ...Object.fromEntries(inherited), EVENKEEL_STARTED_BY: String(process.pid) };
}

/** @type {Set<string>} */
const shown = new Set();

/**
 * The servers of a test run have the same warnings. Jest's workers are processes, so they share a directory.
 * @param {string} warning
 */
function warnOnce(warning) {
  const directory = process.env.JEST_EVENKEEL_RUN;
  if (shown.has(warning)) {
    return;
  }
  shown.add(warning);
  try {
    if (directory) {
      fs.writeFileSync(path.join(directory, createHash('sha256').update(warning).digest('hex')), '', { flag: 'wx' });
    }
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') {
      return;
    }
  }
  warn(warning);
}

/**
 * @param {Options} [options]
 * @returns {Promise<Server>}
 */
async function start(options = {}) {
  rejectUnknown('start()', options, ['init', 'args']);
  const { init, args = [] } = options;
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
  const endpoint = fs.readFileSync(ready, 'utf8').trim();
  await reportTest(caller(endpoint, undefined, warnOnce));
  return {
    ...connect(endpoint),
    async stop() {
      await reportTest(caller(endpoint, sdkDatabase()));
      await stop();
    },
  };
}

module.exports = { configureSdk, connect, start };

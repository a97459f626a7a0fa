#!/usr/bin/env node
// The `evenkeel` command. Runs the executable, and passes on signals and the exit status.
const { spawn } = require('node:child_process');
const { constants } = require('node:os');
const { findProgram } = require('./program.js');

/** @param {unknown} error */
function fail(error) {
  console.error(`evenkeel: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}

try {
  const args = process.argv.slice(2);
  const child = spawn(findProgram(), args, { stdio: 'inherit' });
  child.on('error', fail);
  child.on('exit', (status, signal) => process.exit(signal ? 128 + constants.signals[signal] : status));
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    process.on(signal, () => child.kill(signal));
  }
  if (args.includes('--exit-with-parent')) {
    // The server watches only this process.
    const parent = process.ppid;
    setInterval(() => process.ppid === parent || child.kill(), 300);
  }
} catch (error) {
  fail(error);
}

// Each worker has its own server. The workers therefore add the record of each test to one file, from which the main
// process prints the advice when it exits.
/** @import { SetupOptions } from '../types/index.js' */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { findProgram } = require('./program.js');

const MODES = ['print', 'fail', 'off'];

/**
 * Prints the advice when this process exits.
 * @returns {string} a directory that the workers can share
 */
function beginRun() {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'evenkeel-run-'));
  process.on('exit', () => {
    try {
      endRun(directory);
    } finally {
      fs.rmSync(directory, { recursive: true, force: true });
    }
  });
  return directory;
}

/**
 * Only Jest's workers know the options, so they pass them on in a file.
 * @param {string} directory
 * @param {string} root the directory that `record` is relative to
 * @param {SetupOptions} options
 */
function configureRun(directory, root, { advice = 'print', accept = [], record }) {
  if (!MODES.includes(advice)) {
    throw new Error(`unknown value '${advice}' of the option advice; use ${MODES.join(', ')}`);
  }
  const line = JSON.stringify({ advice, accept, record: record && path.resolve(root, record) });
  fs.appendFileSync(path.join(directory, 'options'), `${line}\n`);
}

/**
 * @param {string | undefined} directory
 * @param {string | undefined} record
 */
function addRecord(directory, record) {
  if (directory && record) {
    fs.appendFileSync(path.join(directory, 'record'), `${record}\n`);
  }
}

/** @param {string} directory */
function endRun(directory) {
  const file = path.join(directory, 'record');
  if (!fs.existsSync(file)) {
    return;
  }
  /** @type {SetupOptions[]} A run can have several projects. */
  const all = fs
    .readFileSync(path.join(directory, 'options'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  for (const copy of new Set(all.flatMap((each) => each.record ?? []))) {
    fs.copyFileSync(file, copy);
  }
  if (all.every((each) => each.advice === 'off')) {
    return;
  }
  const flags = [...new Set(all.flatMap((each) => each.accept ?? []))].map((name) => `--accept=${name}`);
  if (all.some((each) => each.advice === 'fail')) {
    flags.push('--fail');
  }
  // Standard output may carry the runner's JSON report.
  const { status } = spawnSync(findProgram(), ['advice', file, ...flags], { stdio: ['ignore', 2, 2] });
  if (status !== 0) {
    process.exitCode ||= 1;
  }
}

module.exports = { addRecord, beginRun, configureRun };

// Jest loads a preset before any code of the project, including its globalSetup.
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { blockSdk } = require('./sdk.js');

blockSdk();

// The workers note here which warnings they have shown.
if (!process.env.JEST_EVENKEEL_WARNINGS) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'evenkeel-warnings-'));
  process.env.JEST_EVENKEEL_WARNINGS = directory;
  process.on('exit', () => fs.rmSync(directory, { recursive: true, force: true }));
}

module.exports = { testEnvironment: require.resolve('./jest.js') };

// Jest loads a preset before any code of the project, including its globalSetup.
const { beginRun } = require('./advice.js');
const { blockSdk } = require('./sdk.js');

blockSdk();

// The workers also note here which warnings they have shown.
process.env.JEST_EVENKEEL_RUN ||= beginRun();

module.exports = { testEnvironment: require.resolve('./jest.js') };

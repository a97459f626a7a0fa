// Jest loads a preset before any code of the project, including its globalSetup.
const { blockSdk } = require('./sdk.js');

blockSdk();

module.exports = { testEnvironment: require.resolve('./jest.js') };

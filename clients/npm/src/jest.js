/** @import { Options } from '../types/index.js' */
const path = require('node:path');
const { TestEnvironment } = require('jest-environment-node');
const { configureSdk, freshEndpoint } = require('./setup.js');

/** A Jest environment that gives each worker its own server, and resets the server before each test file. */
class EvenkeelEnvironment extends TestEnvironment {
  /** @type {Options} */
  #options;

  /** @param {ConstructorParameters<typeof TestEnvironment>} parameters */
  constructor(...parameters) {
    super(...parameters);
    const { rootDir, testEnvironmentOptions } = parameters[0].projectConfig;
    const { init, args } = /** @type {Options} */ (testEnvironmentOptions);
    this.#options = { init: init && path.resolve(rootDir, init), args };
  }

  async setup() {
    await super.setup();
    configureSdk(this.global.process.env, await freshEndpoint('jest', this.#options));
  }
}

module.exports = EvenkeelEnvironment;

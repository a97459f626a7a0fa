/** @import { SetupOptions } from '../types/index.js' */
const path = require('node:path');
const { TestEnvironment } = require('jest-environment-node');
const { addRecord, configureRun } = require('./advice.js');
const { caller, reportTest, sdkDatabase, warn } = require('./controls.js');
const { configureSdk } = require('./sdk.js');
const { freshEndpoint } = require('./setup.js');

/** A Jest environment that gives each worker its own server, and resets the server before each test file. */
class EvenkeelEnvironment extends TestEnvironment {
  /** @type {SetupOptions} */
  #options;
  /** @type {string} */
  #root;
  /** @type {string} */
  #file;
  #endpoint = '';

  /** @param {ConstructorParameters<typeof TestEnvironment>} parameters */
  constructor(...parameters) {
    super(...parameters);
    const { rootDir, testEnvironmentOptions } = parameters[0].projectConfig;
    this.#root = rootDir;
    this.#file = path.relative(rootDir, parameters[1].testPath);
    this.#options = testEnvironmentOptions;
  }

  async setup() {
    await super.setup();
    if (process.env.JEST_EVENKEEL_RUN) {
      configureRun(process.env.JEST_EVENKEEL_RUN, this.#root, this.#options);
    }
    const endpoint = await freshEndpoint('jest', this.#root, this.#options);
    configureSdk(endpoint, this.#options.services, this.global.process.env);
    // Child processes inherit the real variables, not the copy that Jest gives to tests.
    configureSdk(endpoint, this.#options.services);
    this.#endpoint = endpoint;
  }

  /** @param {{ name: string, test?: { name: string, errors: unknown[] } }} event */
  async handleTestEvent({ name, test }) {
    if (name === 'test_done' && test) {
      const call = caller(this.#endpoint, sdkDatabase(this.global.process.env), (each) =>
        warn(`${test.name}: ${each}`),
      );
      const outcome = { name: `${this.#file} > ${test.name}`, hasFailed: test.errors.length > 0 };
      const { requests, record } = await reportTest(call, outcome);
      addRecord(process.env.JEST_EVENKEEL_RUN, record);
      if (requests) {
        test.errors.push(Object.assign(new Error(requests), { stack: requests }));
      }
    }
  }
}

module.exports = EvenkeelEnvironment;

/** @import { SetupOptions } from '../types/index.js' */
const { TestEnvironment } = require('jest-environment-node');
const { caller, reportTest, sdkDatabase, warn } = require('./controls.js');
const { configureSdk } = require('./sdk.js');
const { freshEndpoint } = require('./setup.js');

/** A Jest environment that gives each worker its own server, and resets the server before each test file. */
class EvenkeelEnvironment extends TestEnvironment {
  /** @type {SetupOptions} */
  #options;
  /** @type {string} */
  #root;
  #endpoint = '';

  /** @param {ConstructorParameters<typeof TestEnvironment>} parameters */
  constructor(...parameters) {
    super(...parameters);
    const { rootDir, testEnvironmentOptions } = parameters[0].projectConfig;
    this.#root = rootDir;
    this.#options = testEnvironmentOptions;
  }

  async setup() {
    await super.setup();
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
      const requests = await reportTest(call, test.errors.length > 0);
      if (requests) {
        test.errors.push(Object.assign(new Error(requests), { stack: requests }));
      }
    }
  }
}

module.exports = EvenkeelEnvironment;

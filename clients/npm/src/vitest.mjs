/** @import { AddressInfo } from 'node:net' */
/** @import { SetupOptions } from '../types/index.js' */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { beginRun, configureRun } from './advice.js';
import { rejectUnknown } from './options.js';
import { blockSdk } from './sdk.js';
import { freshEndpoint } from './setup.js';

/** @type {string | undefined} All projects of a run share it. */
let directory;

/**
 * Vitest runs each test file in a new process. The main process therefore owns the servers, and each test file
 * requests the endpoint for its worker ID from a pool on the loopback interface.
 * @param {SetupOptions} [options]
 */
export function evenkeel(options = {}) {
  rejectUnknown('evenkeel()', options, ['init', 'args', 'services', 'advice', 'accept', 'record']);
  let root = '';
  return {
    name: 'evenkeel',
    /** @param {{ test?: { setupFiles?: string | string[] } }} config */
    async config(config) {
      if (!process.env.VITEST) {
        // Vite itself may share the configuration file.
        return {};
      }
      blockSdk();
      directory ??= beginRun();
      // Vite would append a returned file to those of the project.
      config.test ??= {};
      config.test.setupFiles = [
        fileURLToPath(new URL('vitest-setup.mjs', import.meta.url)),
        config.test.setupFiles ?? [],
      ].flat();
      const pool = createServer((request, response) => {
        response.setHeader('Connection', 'close');
        freshEndpoint(`${root}${request.url}`, root, options).then(
          (endpoint) => response.end(JSON.stringify({ endpoint, services: options.services, directory })),
          (error) => response.writeHead(500).end(error.message),
        );
      });
      await once(pool.listen(0, '127.0.0.1').unref(), 'listening');
      const { port } = /** @type {AddressInfo} */ (pool.address());
      return {
        test: {
          env: { VITEST_EVENKEEL_POOL: `http://127.0.0.1:${port}` },
          sequence: { setupFiles: 'list' },
        },
      };
    },
    /** @param {{ root: string }} config */
    configResolved(config) {
      root = config.root;
      if (directory) {
        configureRun(directory, root, options);
      }
    },
  };
}

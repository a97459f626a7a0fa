/** @import { AddressInfo } from 'node:net' */
/** @import { Options } from '../types/index.js' */
import { once } from 'node:events';
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshEndpoint } from './setup.js';

/**
 * Vitest runs each test file in a new process. The main process therefore owns the servers, and each test file
 * requests the endpoint for its worker ID from a pool on the loopback interface.
 * @param {Options} [options]
 */
export function evenkeel({ init, args } = {}) {
  let root = '';
  return {
    name: 'evenkeel',
    async config() {
      const pool = createServer((request, response) => {
        response.setHeader('Connection', 'close');
        freshEndpoint(`${root}${request.url}`, { init: init && path.resolve(root, init), args }).then(
          (endpoint) => response.end(endpoint),
          (error) => response.writeHead(500).end(error.message),
        );
      });
      await once(pool.listen(0, '127.0.0.1').unref(), 'listening');
      const { port } = /** @type {AddressInfo} */ (pool.address());
      return {
        test: {
          env: { VITEST_EVENKEEL_POOL: `http://127.0.0.1:${port}` },
          setupFiles: [fileURLToPath(new URL('vitest-setup.mjs', import.meta.url))],
        },
      };
    },
    /** @param {{ root: string }} config */
    configResolved(config) {
      root = config.root;
    },
  };
}

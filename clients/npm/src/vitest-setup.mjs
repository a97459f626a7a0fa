// Runs before each test file. See vitest.mjs.
import { configureSdk } from './setup.js';

const response = await fetch(`${process.env.VITEST_EVENKEEL_POOL}/${process.env.VITEST_POOL_ID}`, { method: 'POST' });
const body = await response.text();
if (!response.ok) {
  throw new Error(body);
}
configureSdk(process.env, body);

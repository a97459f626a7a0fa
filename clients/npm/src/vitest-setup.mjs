// Runs before each test file, and before the project's own setup files. See vitest.mjs.
import { beforeEach } from 'vitest';
import { addRecord } from './advice.js';
import { caller, reportTest, sdkDatabase } from './controls.js';
import { post } from './post.js';
import { configureSdk } from './sdk.js';

const { status, body } = await post(new URL(`${process.env.VITEST_EVENKEEL_POOL}/${process.env.VITEST_POOL_ID}`), {});
if (status !== 200) {
  throw new Error(body);
}
const { endpoint, services, directory } = JSON.parse(body);
configureSdk(endpoint, services);

beforeEach(({ onTestFinished }) =>
  onTestFinished(async ({ task }) => {
    const outcome = { name: `${task.file.name} > ${task.name}`, hasFailed: task.result?.state === 'fail' };
    const { requests, record } = await reportTest(caller(endpoint, sdkDatabase()), outcome);
    addRecord(directory, record);
    if (requests) {
      console.error(requests);
    }
  }),
);

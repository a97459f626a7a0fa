import assert from 'node:assert';

export default () => assert.equal(process.env.AWS_ACCESS_KEY_ID, 'any');

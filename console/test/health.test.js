import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAGE } from './page.js';

const { stateOf } = await import(`${PAGE}/cluster/health.js`);

const HEALTHY = { state: 'sound', problems: [], disaster: { loss: 'bounded' }, backups: { missing: 0 }, encryption: { warning: '' } };
const verdict = (members) => stateOf({ result: { ...HEALTHY, ...members } })[0];

test('says "Healthy" only if nothing else on the page is a warning', () => {
  assert.equal(verdict({}), 'Healthy');
  assert.equal(verdict({ disaster: { loss: 'unknown' } }), 'Archive unconfirmed');
  assert.equal(verdict({ disaster: { loss: 'everything' } }), 'No disaster protection');
  assert.equal(verdict({ disaster: { loss: 'bounded', archiveImpaired: true } }), 'Archive impaired');
  assert.equal(verdict({ backups: { missing: 1 } }), 'Backup missing');
  assert.equal(verdict({ problems: ['a clock is wrong'] }), 'Needs attention');
  assert.equal(verdict({ encryption: { warning: 'a key is missing' } }), 'Needs attention');
  assert.equal(verdict({ state: 'failing', disaster: { loss: 'unknown' } }), 'Failing');
});

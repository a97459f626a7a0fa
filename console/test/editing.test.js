// Property tests: no editor changes what the user did not touch. editors.test.js does the same in a browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAGE } from './page.js';
import { canonical, picker, randomItem } from './random.js';

const { asShown, converted, withEdit } = await import(`${PAGE}/editing.js`);
const { itemOf, itemText } = await import(`${PAGE}/json.js`);

const SEEDS = Array.from({ length: 3000 }, (_, seed) => seed);

for (const form of ['plain', 'typed']) {
  test(`every item survives the ${form} JSON editor`, () => {
    for (const seed of SEEDS) {
      const item = randomItem(picker(seed));
      assert.deepEqual(canonical(itemOf(asShown(itemText(item, form)), form)), canonical(item), `seed ${seed}`);
    }
  });
}

test('deleting a list element in plain JSON leaves the other elements as they were', () => {
  for (const seed of SEEDS) {
    const pick = picker(seed);
    const rest = [{ M: randomItem(pick) }, { M: randomItem(pick) }];
    const text = itemText({ l: { L: [{ S: 'first' }, ...rest] } }, 'plain').replace('"first",', '');
    assert.deepEqual(canonical(itemOf(text, 'plain')), canonical({ l: { L: rest } }), `seed ${seed}`);
  }
});

test('typing in a string keeps its line endings', () => {
  for (const seed of SEEDS) {
    const pick = picker(seed);
    const [before, after] = [0, 1].map(() => Array.from({ length: 4 }, () => pick(['a', 'a\r', 'a\n', 'a\r\n', ''])).join(''));
    assert.equal(withEdit(before + after, `${asShown(before)}X${asShown(after)}`), `${before}X${after}`);
    assert.equal(withEdit(`${before}X${after}`, asShown(before) + asShown(after)), before + after);
  }
});

test('a list and a set keep their elements when converted into each other', () => {
  assert.deepEqual(converted({ NS: ['1', '2'] }, 'L'), { L: [{ N: '1' }, { N: '2' }] });
  assert.deepEqual(converted({ L: [{ S: 'a' }] }, 'SS'), { SS: ['a'] });
});

test('a change of type keeps the value where it can', () => {
  assert.deepEqual(converted({ S: 'True' }, 'BOOL'), { BOOL: true });
  assert.deepEqual(converted({ S: 'a' }, 'SS'), { SS: ['a'] });
  assert.deepEqual(converted({ N: '1' }, 'L'), { L: [{ N: '1' }] });
  assert.deepEqual(converted({ S: '' }, 'SS'), { SS: [] });
});

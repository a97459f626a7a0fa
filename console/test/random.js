// Generates items that are likely to confuse an editor.

const NAMES = ['a', 'constructor', '__proto__', 'toString', 'hasOwnProperty', 'S', 'N', 'M', 'L', 'SS', 'B', 'NULL', '0', '10',
  'a.b', 'a b', '"', 'é😀', 'Item'];
const STRINGS = ['', ' ', 'x', '10115', '+351912345678', 'true', 'null', 'aGk=', '=1+1', "'quoted", 'a\r\nb\rc\n', '\0\u2028',
  '{"N":"1"}', '[1]', '\\', '😀', 'a,b;"c"', ' padded '];
const NUMBERS = ['0', '-1', '1.5', '0.001', '12345678901234567890123456789012345678', '9007199254740993'];
const BINARIES = ['AA==', 'aGk=', '1234', 'true'];

/** Returns a function that picks an element at random, the same ones for the same seed. */
export function picker(seed) {
  let state = seed;
  return (choices) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)];
  };
}

const some = (pick, create, counts = [0, 1, 1, 2, 3]) => Array.from({ length: pick(counts) }, create);

const setOf = (pick, choices) => [...new Set(some(pick, () => pick(choices), [1, 2, 3]))];

export const randomItem = (pick, depth = 0) => Object.fromEntries(
  some(pick, () => [pick(NAMES), randomValue(pick, depth)], depth === 0 ? [4, 8] : undefined));

function randomValue(pick, depth) {
  const nested = [() => ({ M: randomItem(pick, depth + 1) }),
    () => ({ L: some(pick, () => randomValue(pick, depth + 1)) })];
  return pick([
    () => ({ S: pick(STRINGS) }), () => ({ S: pick(STRINGS) }), () => ({ N: pick(NUMBERS) }),
    () => ({ B: pick(BINARIES) }),
    () => ({ BOOL: pick([true, false]) }), () => ({ NULL: true }), () => ({ SS: setOf(pick, STRINGS) }),
    () => ({ NS: setOf(pick, NUMBERS) }), () => ({ BS: setOf(pick, BINARIES) }),
    ...(depth < 3 ? [...nested, ...nested] : []),
  ])();
}

/** Sorts sets and drops prototypes, so that equal items compare as equal. */
export const canonical = (item) => JSON.parse(JSON.stringify(item), (name, value) =>
  (/^[SNB]S$/.test(name) && Array.isArray(value) ? value.sort() : value));

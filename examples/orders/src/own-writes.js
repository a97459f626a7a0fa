// An eventually consistent read can miss the write just before it.
/** @import { Item } from './table.js' */
const { TableName, byEmail, db, get, key, list, partition, put, queryAll } = require('./table.js');

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<Item | undefined>>} */
const placeAndShow = {
  // The read is eventually consistent.
  async buggy(order) {
    await put(order, { phase: 'open' });
    return (await db.get({ TableName, Key: key(order) })).Item;
  },
  async fixed(order) {
    await put(order, { phase: 'open' });
    return get(order);
  },
};

/** @type {Record<'buggy' | 'fixed', (order: string, email: string) => Promise<string[]>>} */
const placeAndList = {
  // The index may not have the new order yet.
  async buggy(order, email) {
    await put(order, { email });
    return (await queryAll(byEmail(email))).map((each) => each.pk);
  },
  async fixed(order, email) {
    await put(order, { email });
    return [...new Set([order, ...(await queryAll(byEmail(email))).map((each) => each.pk)])];
  },
};

/** @type {(lines: Item[]) => number} */
const total = (lines) => lines.reduce((sum, line) => sum + line.price, 0);

/** @type {Record<'buggy' | 'fixed', (cart: string, line: Item) => Promise<number>>} */
const addToCart = {
  // The total may leave out the new line.
  async buggy(cart, line) {
    await put(cart, line);
    return total(await queryAll(partition(cart)));
  },
  async fixed(cart, line) {
    await put(cart, line);
    return total(await list(cart));
  },
};

module.exports = { placeAndShow, placeAndList, addToCart };

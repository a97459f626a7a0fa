// Another request can come between any two of an action.
const { setTimeout: sleep } = require('node:timers/promises');
const { IS_NEW, change, claim, create, db, get, holds, list, put, remove, transact } = require('./table.js');

/** @type {(order: string, phase: string) => Promise<boolean>} */
const leaveOpen = (order, phase) =>
  holds(db.update(change(order, 'SET phase = :next', { ':next': phase, ':open': 'open' }, 'phase = :open')));

/** @type {(order: string) => Promise<boolean>} */
const cancel = (order) => leaveOpen(order, 'cancelled');

/** @param {string} order */
async function readShippingDetails(order) {
  for (const detail of ['address', 'carrier', 'customs', 'label', 'parcel', 'tariff']) {
    await get(order, detail);
  }
}

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<boolean>>} */
const ship = {
  // An order that is cancelled after the check is still shipped.
  async buggy(order) {
    await readShippingDetails(order);
    const isOpen = (await get(order))?.phase === 'open';
    if (isOpen) {
      await put(order, { phase: 'shipped' });
    }
    return isOpen;
  },
  async fixed(order) {
    await readShippingDetails(order);
    return leaveOpen(order, 'shipped');
  },
};

/** @type {Record<'buggy' | 'fixed', (product: string) => Promise<void>>} */
const restock = {
  // Two deliveries read the same stock, and one of them is lost.
  async buggy(product) {
    await put(product, { stock: (await get(product))?.stock + 1 });
  },
  async fixed(product) {
    while (!(await claim(`lock#${product}`))) {
      await sleep(5);
    }
    await restock.buggy(product);
    await remove(`lock#${product}`);
  },
};

/** @type {Record<'buggy' | 'fixed', (coupon: string) => Promise<boolean>>} */
const redeem = {
  // Two customers both find the coupon unused.
  async buggy(coupon) {
    const isUnused = !(await get(coupon));
    if (isUnused) {
      await put(coupon);
    }
    return isUnused;
  },
  fixed: (coupon) => claim(coupon),
};

/** @type {Record<'buggy' | 'fixed', (customer: string, order: string) => Promise<boolean>>} */
const placeFirstOrder = {
  // The orders have different keys, so a condition on the new item protects nothing.
  async buggy(customer, order) {
    return (await list(customer)).length === 0 && holds(put(customer, { sk: order }, IS_NEW));
  },
  fixed: (customer, order) => transact([create(`first#${customer}`), create(customer, { sk: order })]),
};

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<unknown>>} */
const publish = {
  // The writes are parallel, so a reader can find the order without its invoice.
  buggy: (order) => Promise.all([put(`invoice#${order}`), put(`label#${order}`), put(order)]),
  async fixed(order) {
    await Promise.all([put(`invoice#${order}`), put(`label#${order}`)]);
    await put(order);
  },
};

module.exports = { cancel, ship, restock, redeem, placeFirstOrder, publish };

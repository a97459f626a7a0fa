// A process can end between any two requests.
const { change, claim, create, put, transact } = require('./table.js');

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<void>>} */
const placeWithOutbox = {
  // An order can be stored without its outbox entry, so nobody learns of it.
  async buggy(order) {
    await put(order);
    await put(`outbox#${order}`);
  },
  async fixed(order) {
    await transact([create(order), create(`outbox#${order}`)]);
  },
};

/** @type {Record<'buggy' | 'fixed', (order: string, account: string, amount: number) => Promise<void>>} */
const refund = {
  // After a crash, the repeated call finds the claim and pays nothing.
  async buggy(order, account, amount) {
    if (await claim(`refund#${order}`)) {
      await transact([{ Update: change(account, 'ADD balance :amount', { ':amount': amount }) }]);
    }
  },
  async fixed(order, account, amount) {
    await transact([
      create(`refund#${order}`),
      { Update: change(account, 'ADD balance :amount', { ':amount': amount }) },
    ]);
  },
};

module.exports = { placeWithOutbox, refund };

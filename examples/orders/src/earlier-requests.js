// The caller's previous request may not be visible yet, or may still hold its items.
const { TableName, byEmail, change, create, db, get, key, put, queryAll, transact } = require('./table.js');

/** @type {Record<'buggy' | 'fixed', (customer: string, email: string) => Promise<boolean>>} */
const register = {
  // The index may not have the earlier registration yet.
  async buggy(customer, email) {
    const isFree = (await queryAll(byEmail(email))).length === 0;
    if (isFree) {
      await put(customer, { email });
    }
    return isFree;
  },
  fixed: (customer, email) => transact([create(`email#${email}`), create(customer, { email })]),
};

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<boolean>>} */
const isPaid = {
  // The read may not have the payment yet.
  buggy: async (order) => (await db.get({ TableName, Key: key(order) })).Item?.phase === 'paid',
  fixed: async (order) => (await get(order))?.phase === 'paid',
};

/** @type {Record<'buggy' | 'fixed', (order: string, note: string) => Promise<unknown>>} */
const addNote = {
  // A transaction on the order may be in progress, and the SDK does not retry the conflict.
  buggy: (order, note) => db.update(change(order, 'SET note = :note', { ':note': note })),
  fixed: (order, note) =>
    addNote.buggy(order, note).catch((error) => {
      if (error.name !== 'TransactionConflictException') {
        throw error;
      }
      return addNote.fixed(order, note);
    }),
};

module.exports = { register, isPaid, addNote };

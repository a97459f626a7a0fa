// A trigger delivers each record at least once.
/** @typedef {{ eventID: string, dynamodb: { NewImage: Record<string, any> } }} Change */
const { change, claim, create, transact } = require('./table.js');

/** @type {Record<'buggy' | 'fixed', (record: Change, send: () => void) => Promise<void>>} */
const confirmByMail = {
  // Each delivery sends a mail.
  buggy: async (_record, send) => send(),
  async fixed(record, send) {
    if (await claim(`mail#${record.eventID}`)) {
      send();
    }
  },
};

/** @type {(record: Change) => any} */
const sale = (record) => ({
  Update: change('revenue', 'ADD amount :price', { ':price': Number(record.dynamodb.NewImage.price.N) }),
});

/** @type {Record<'buggy' | 'fixed', (record: Change) => Promise<unknown>>} */
const addRevenue = {
  // Each delivery adds the price.
  buggy: (record) => transact([sale(record)]),
  fixed: (record) => transact([create(`counted#${record.eventID}`), sale(record)]),
};

module.exports = { confirmByMail, addRevenue };

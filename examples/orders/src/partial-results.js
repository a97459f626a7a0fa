// A request can succeed, or be cancelled, with only a part of its work done.
const { TableName, change, create, db, key, list, partition, transact } = require('./table.js');

/** @type {(order: string, lines: string[]) => any} */
const puts = (order, lines) => ({ [TableName]: lines.map((line) => ({ PutRequest: { Item: key(order, line) } })) });

/** @type {Record<'buggy' | 'fixed', (order: string, lines: string[]) => Promise<void>>} */
const addLines = {
  // UnprocessedItems is ignored.
  async buggy(order, lines) {
    await db.batchWrite({ RequestItems: puts(order, lines) });
  },
  async fixed(order, lines) {
    for (let rest = puts(order, lines); rest?.[TableName];) {
      rest = (await db.batchWrite({ RequestItems: rest })).UnprocessedItems;
    }
  },
};

/** @type {(order: string, lines: string[]) => { Statement: string, Parameters: string[] }[]} */
const inserts = (order, lines) =>
  lines.map((line) => ({ Statement: "INSERT INTO orders VALUE {'pk': ?, 'sk': ?}", Parameters: [order, line] }));

/** @type {Record<'buggy' | 'fixed', (order: string, lines: string[]) => Promise<void>>} */
const insertLines = {
  // The errors of single statements are ignored.
  async buggy(order, lines) {
    await db.batchExecuteStatement({ Statements: inserts(order, lines) });
  },
  async fixed(order, lines) {
    for (let rest = inserts(order, lines); rest.length > 0;) {
      const { Responses = [] } = await db.batchExecuteStatement({ Statements: rest });
      rest = rest.filter((_, at) => Responses[at].Error && Responses[at].Error.Code !== 'DuplicateItem');
    }
  },
};

/** @type {Record<'buggy' | 'fixed', (order: string) => Promise<number | undefined>>} */
const countLines = {
  // Only the first page is read.
  buggy: async (order) => (await db.query({ ...partition(order), ConsistentRead: true })).Count,
  fixed: async (order) => (await list(order)).length,
};

/** @type {(order: string, product: string) => any[]} */
const reservation = (order, product) => [
  create(order),
  { Update: change(product, 'SET stock = stock - :n', { ':n': 1 }, 'stock >= :n') },
];

/** @type {Record<'buggy' | 'fixed', (order: string, product: string) => Promise<boolean>>} */
const reserve = {
  // Every cancellation counts as "out of stock", even a conflict.
  buggy: (order, product) =>
    db.transactWrite({ TransactItems: reservation(order, product) }).then(
      () => true,
      () => false,
    ),
  fixed: (order, product) => transact(reservation(order, product)),
};

module.exports = { addLines, insertLines, countLines, reserve };

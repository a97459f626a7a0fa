// An emulator usually behaves as this code assumes. AWS does not promise that.
/** @import { Item } from './table.js' */
const { DynamoDBStreams } = require('@aws-sdk/client-dynamodb-streams');
const { TableName, clientOptions, db, get, key } = require('./table.js');

const streams = new DynamoDBStreams(clientOptions);

/** @type {Record<'buggy' | 'fixed', (session: string) => Promise<boolean>>} */
const isSignedIn = {
  // An expired session stays until TTL deletes it.
  buggy: async (session) => (await get(session)) !== undefined,
  fixed: async (session) => (await get(session))?.expires > Date.now() / 1000,
};

/** @param {string[]} products */
async function getAll(products) {
  /** @type {Item[]} */
  const found = [];
  /** @type {any} */
  let rest = { [TableName]: { Keys: products.map((each) => key(each)), ConsistentRead: true } };
  while (rest?.[TableName]) {
    const { Responses, UnprocessedKeys } = await db.batchGet({ RequestItems: rest });
    found.push(...(Responses?.[TableName] ?? []));
    rest = UnprocessedKeys;
  }
  return found;
}

/** @type {Record<'buggy' | 'fixed', (products: string[]) => Promise<number[]>>} */
const pricesOf = {
  // The items are paired with the keys by position.
  buggy: async (products) => (await getAll(products)).map((each) => each.price),
  async fixed(products) {
    const found = await getAll(products);
    return products.map((product) => found.find((each) => each.pk === product)?.price);
  },
};

/**
 * Counts the records of a stream's closed shards.
 * @param {string} StreamArn
 * @param {(records: unknown[]) => boolean} isLastPage
 */
async function countRecords(StreamArn, isLastPage) {
  const shards = (await streams.describeStream({ StreamArn })).StreamDescription?.Shards ?? [];
  let count = 0;
  for (const { ShardId } of shards.filter((shard) => shard.SequenceNumberRange?.EndingSequenceNumber)) {
    let { ShardIterator } = await streams.getShardIterator({ StreamArn, ShardId, ShardIteratorType: 'TRIM_HORIZON' });
    while (ShardIterator) {
      const { Records = [], NextShardIterator } = await streams.getRecords({ ShardIterator });
      count += Records.length;
      ShardIterator = isLastPage(Records) ? undefined : NextShardIterator;
    }
  }
  return count;
}

/** @type {Record<'buggy' | 'fixed', (streamArn: string) => Promise<number>>} */
const countChanges = {
  // An empty page counts as the end of its shard.
  buggy: (streamArn) => countRecords(streamArn, (records) => records.length === 0),
  fixed: (streamArn) => countRecords(streamArn, () => false),
};

module.exports = { isSignedIn, pricesOf, countChanges };

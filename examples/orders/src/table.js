// Correct building blocks for the service's only table.
/** @import { TransactWriteCommandInput } from '@aws-sdk/lib-dynamodb' */
/** @typedef {Record<string, any>} Item */
const { randomUUID } = require('node:crypto');
const { DynamoDB, TransactionCanceledException } = require('@aws-sdk/client-dynamodb');
const { DynamoDBDocument } = require('@aws-sdk/lib-dynamodb');
const { ConfiguredRetryStrategy } = require('@smithy/core/retry');

const TableName = 'orders';
// The client retries as usual, but without the pauses that would take most of a sweep's time.
const clientOptions = { retryStrategy: new ConfiguredRetryStrategy(3, 0) };
const db = DynamoDBDocument.from(new DynamoDB(clientOptions));
const IS_NEW = { ConditionExpression: 'attribute_not_exists(pk)' };

/** @type {(pk: string, sk?: string) => { pk: string, sk: string }} */
const key = (pk, sk = '-') => ({ pk, sk });

/** @type {(pk: string, sk?: string) => Promise<Item | undefined>} */
const get = async (pk, sk) => (await db.get({ TableName, Key: key(pk, sk), ConsistentRead: true })).Item;

/** @type {(pk: string, attributes?: Item, options?: object) => Promise<unknown>} */
const put = (pk, attributes, options) => db.put({ TableName, Item: { ...key(pk), ...attributes }, ...options });

/**
 * Returns the members of an update.
 * @type {(pk: string, UpdateExpression: string, values: Item, ConditionExpression?: string) => any}
 */
const change = (pk, UpdateExpression, values, ConditionExpression) => ({
  TableName,
  Key: key(pk),
  UpdateExpression,
  ConditionExpression,
  ExpressionAttributeValues: values,
});

/**
 * Returns the action of a transaction that creates an item.
 * @type {(pk: string, attributes?: Item) => any}
 */
const create = (pk, attributes) => ({ Put: { TableName, Item: { ...key(pk), ...attributes }, ...IS_NEW } });

/** @type {(pk: string) => any} */
const partition = (pk) => ({ TableName, KeyConditionExpression: 'pk = :pk', ExpressionAttributeValues: { ':pk': pk } });

/** @type {(email: string) => any} */
const byEmail = (email) => ({
  TableName,
  IndexName: 'by-email',
  KeyConditionExpression: 'email = :email',
  ExpressionAttributeValues: { ':email': email },
});

/**
 * Reads all pages of a query.
 * @param {any} request
 * @returns {Promise<Item[]>}
 */
async function queryAll(request) {
  const { Items = [], LastEvaluatedKey } = await db.query(request);
  return LastEvaluatedKey
    ? [...Items, ...(await queryAll({ ...request, ExclusiveStartKey: LastEvaluatedKey }))]
    : Items;
}

/** @type {(pk: string) => Promise<Item[]>} */
const list = (pk) => queryAll({ ...partition(pk), ConsistentRead: true });

/**
 * Returns whether a write's condition has held.
 * @param {Promise<unknown>} write
 */
async function holds(write) {
  try {
    await write;
    return true;
  } catch (error) {
    if (/** @type {Error} */ (error).name !== 'ConditionalCheckFailedException') {
      throw error;
    }
    return false;
  }
}

/**
 * Returns whether all conditions have held. Retries a conflict.
 * @param {TransactWriteCommandInput['TransactItems']} TransactItems
 * @returns {Promise<boolean>}
 */
async function transact(TransactItems) {
  try {
    await db.transactWrite({ TransactItems });
    return true;
  } catch (error) {
    if (!(error instanceof TransactionCanceledException)) {
      throw error;
    }
    return error.CancellationReasons?.some(({ Code }) => Code === 'TransactionConflict')
      ? transact(TransactItems)
      : false;
  }
}

/**
 * Creates an item unless another caller has. The SDK's retry recognizes its own item by a token.
 * @param {string} pk
 */
function claim(pk) {
  const token = randomUUID();
  const ConditionExpression = 'attribute_not_exists(pk) OR claimedBy = :token';
  return holds(put(pk, { claimedBy: token }, { ConditionExpression, ExpressionAttributeValues: { ':token': token } }));
}

/** @type {(pk: string) => Promise<unknown>} */
const remove = (pk) => db.delete({ TableName, Key: key(pk) });

module.exports = {
  IS_NEW,
  TableName,
  byEmail,
  change,
  claim,
  clientOptions,
  create,
  db,
  get,
  holds,
  key,
  list,
  partition,
  put,
  queryAll,
  remove,
  transact,
};

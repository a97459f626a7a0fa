/** @import { AttributeValue } from '@aws-sdk/client-dynamodb' */
const {
  ConditionalCheckFailedException,
  DynamoDB,
  TransactionCanceledException,
  TransactionConflictException,
} = require('@aws-sdk/client-dynamodb');

const STAGE = process.env.STAGE ?? 'dev';
const dynamodb = new DynamoDB({ maxAttempts: 3 });

/**
 * Stores an order. Repeating the call has no effect.
 * @param {{ id: string, product: string, quantity: number }} order
 * @returns {Promise<void>}
 */
async function placeOrder({ id, product, quantity }, attemptsLeft = 3) {
  try {
    await dynamodb.putItem({
      TableName: `orders-${STAGE}`,
      Item: { id: { S: id }, product: { S: product }, quantity: { N: String(quantity) } },
      ConditionExpression: 'attribute_not_exists(id)',
    });
  } catch (error) {
    // The SDK does not retry a conflict with the trigger's transaction.
    if (error instanceof TransactionConflictException && attemptsLeft > 1) {
      return placeOrder({ id, product, quantity }, attemptsLeft - 1);
    }
    if (!(error instanceof ConditionalCheckFailedException)) {
      throw error;
    }
  }
}

/**
 * The trigger's function. A record can arrive twice, so one transaction marks the order and takes its stock.
 * @param {{ Records: { dynamodb: { NewImage: Record<string, AttributeValue> } }[] }} event
 */
async function reserveStock({ Records }) {
  for (const record of Records) {
    const { id, product, quantity } = record.dynamodb.NewImage;
    const ExpressionAttributeValues = { ':quantity': quantity };
    const mark = {
      TableName: `orders-${STAGE}`,
      Key: { id },
      UpdateExpression: 'SET reserved = :quantity',
      ConditionExpression: 'attribute_not_exists(reserved)',
      ExpressionAttributeValues,
    };
    const take = {
      TableName: `products-${STAGE}`,
      Key: { id: product },
      UpdateExpression: 'SET stock = stock - :quantity',
      ConditionExpression: 'stock >= :quantity',
      ExpressionAttributeValues,
    };
    try {
      await dynamodb.transactWriteItems({ TransactItems: [{ Update: mark }, { Update: take }] });
    } catch (error) {
      // A retry cannot help an order that is already reserved or out of stock.
      const reasons = error instanceof TransactionCanceledException ? error.CancellationReasons : [];
      if (!reasons?.some(({ Code }) => Code === 'ConditionalCheckFailed')) {
        throw error;
      }
    }
  }
}

module.exports = { placeOrder, reserveStock };

// Appends the key and the counter of each change to a file. Every 50th record fails.

import { appendFileSync } from 'node:fs';
import process from 'node:process';
import { BatchProcessor, EventType, processPartialResponse } from '@aws-lambda-powertools/batch';
import { parse } from '@aws-lambda-powertools/parser';
import { DynamoDBStreamSchema } from '@aws-lambda-powertools/parser/schemas/dynamodb';

let records = 0;

export async function handler(event, context) {
  parse(structuredClone(event), undefined, DynamoDBStreamSchema);
  let hasFailed = false;
  const note = async ({ dynamodb: { NewImage } }) => {
    // A later record must not overtake a failed one.
    hasFailed ||= ++records % 50 === 0;
    if (hasFailed) {
      throw new Error('failed on purpose');
    }
    appendFileSync(process.env.RECEIVED, `${NewImage.p.S} ${NewImage.n.N}\n`);
  };
  return processPartialResponse(event, note, new BatchProcessor(EventType.DynamoDBStreams), {
    context,
    processInParallel: false,
    throwOnFullBatchFailure: false,
  });
}

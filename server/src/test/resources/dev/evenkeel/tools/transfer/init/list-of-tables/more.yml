- TableName: prices
  BillingMode: PAY_PER_REQUEST
  AttributeDefinitions: [{ AttributeName: price, AttributeType: N }]
  KeySchema: [{ AttributeName: price, KeyType: HASH }]
  data: [{ price: 9.90 }, { price: 1e3 }]

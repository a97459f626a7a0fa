names: { test: things }
table: ${env:SHOP_TABLE_OF_TEST, self:custom.names.${sls:stage}}
dynamodb:
  start: { seed: true }
  seed:
    all:
      sources: [{ table: '${self:custom.table}', sources: [./first.json] }]

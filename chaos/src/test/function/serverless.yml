service: shop
provider:
  name: aws
  runtime: nodejs26.x
  environment:
    RECEIVED: ${env:RECEIVED}
functions:
  audit:
    handler: handler.handler
plugins:
  - serverless-offline

service: shop
provider:
  name: aws
  # The latest runtime that osls accepts. The handler runs on the installed Node.js.
  runtime: nodejs24.x
  environment:
    RECEIVED: ${env:RECEIVED}
functions:
  audit:
    handler: handler.handler
plugins:
  - serverless-offline

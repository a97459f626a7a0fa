service: shop
provider:
  name: aws
  stage: ${opt:stage, 'test'}
  environment:
    SECRET: ${ssm:/shop/secret}
params:
  default: { view: KEYS_ONLY }
  test: { view: NEW_IMAGE }
custom: ${file(./custom.yml)}
functions:
  audit:
    events:
      - http: GET /
      - stream:
          type: dynamodb
          arn: !GetAtt Things.StreamArn
          batchWindow: 3
          filterPatterns:
            - dynamodb: { OldImage: [{ exists: false }] }
resources:
  - ${file(resources.yml)}

service: shop
useDotenv: true
provider:
  name: aws
  stage: ${opt:stage, 'test'}
  environment:
    SECRET: ${ssm:/shop/secret}
params:
  default: { view: KEYS_ONLY }
  test: { view: '${env:SHOP_VIEW}' }
custom: ${file(./custom.yml)}
functions:
  lost: ${file(missing.yml)}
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

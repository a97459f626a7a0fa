AWSTemplateFormatVersion: '2010-09-09'
Transform: AWS::Serverless-2016-10-31
Description: Takes orders, and reserves their stock from the table's stream.

Parameters:
  Stage:
    Type: String
    Default: dev

Resources:
  Products:
    Type: AWS::Serverless::SimpleTable
    Properties:
      TableName: !Sub products-${Stage}

  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub orders-${Stage}
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions:
        - { AttributeName: id, AttributeType: S }
      KeySchema:
        - { AttributeName: id, KeyType: HASH }
      StreamSpecification:
        StreamViewType: NEW_IMAGE

  ReserveStock:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: nodejs26.x
      CodeUri: src
      Handler: shop.reserveStock
      Environment:
        Variables:
          STAGE: !Ref Stage
      Policies:
        - DynamoDBCrudPolicy: { TableName: !Ref Products }
        - DynamoDBCrudPolicy: { TableName: !Ref Orders }
      Events:
        NewOrders:
          Type: DynamoDB
          Properties:
            Stream: !GetAtt Orders.StreamArn
            StartingPosition: TRIM_HORIZON
            FilterCriteria:
              Filters:
                - Pattern: '{"eventName": ["INSERT"]}'

Resources:
  Changes:
    Type: AWS::Kinesis::Stream
    Properties:
      Name: changes
  Failed:
    Type: AWS::SQS::Queue
  Things:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: things
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      StreamSpecification: {StreamViewType: NEW_IMAGE}
      KinesisStreamSpecification:
        StreamArn: !GetAtt Changes.Arn
        ApproximateCreationDateTimePrecision: MICROSECOND
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties:
      FunctionName: audit
      EventSourceArn: !GetAtt Things.StreamArn
      StartingPosition: LATEST
      MaximumRetryAttempts: 0
      DestinationConfig: {OnFailure: {Destination: !GetAtt Failed.Arn}}

Parameters:
  Stage: { Type: String, Default: dev }
  Owner: { Type: String }
Mappings:
  Units: { dev: { Read: '3' } }
Conditions:
  IsLive: !Equals [!Ref Stage, live]
Resources:
  Things:
    Type: AWS::Serverless::SimpleTable
    Properties: &common
      TableName: !Join ['', [thi, !Select [1, !Split ['-', !Sub '${Stage}-ngs']]]]
      ProvisionedThroughput:
        ReadCapacityUnits: !FindInMap [Units, !Ref Stage, Read]
        WriteCapacityUnits: 4
      Tags: { owner: !Ref Owner }
  Others:
    Misplaced: true
    Type: AWS::Serverless::SimpleTable
    Properties:
      <<: *common
      TableName: !If [IsLive, others, !Ref AWS::NoValue]
  Live:
    Type: AWS::Serverless::SimpleTable
    Condition: IsLive
  Mail:
    Type: AWS::Serverless::Function
    Properties:
      Events:
        Changes: { Type: DynamoDB, Properties: { Stream: !GetAtt Things.StreamArn } }

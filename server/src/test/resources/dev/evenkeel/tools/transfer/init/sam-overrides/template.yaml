Parameters:
  Stage: { Type: String, Default: dev }
  Kind: { Type: String }
Resources:
  Things:
    Type: AWS::Serverless::SimpleTable
    Properties:
      TableName: !Sub ${AWS::StackName}-${Stage}-${Kind}

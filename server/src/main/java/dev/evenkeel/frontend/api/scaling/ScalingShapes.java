package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/// Shapes shared by the auto scaling operations. The enums follow the service model, so they
/// include values for other AWS services.
final class ScalingShapes {
  static final Shape<String> NAMESPACE =
      Shape.enumeration(
          "ecs",
          "elasticmapreduce",
          "ec2",
          "appstream",
          "dynamodb",
          "rds",
          "sagemaker",
          "custom-resource",
          "comprehend",
          "lambda",
          "cassandra",
          "kafka",
          "elasticache",
          "neptune",
          "workspaces");
  static final Shape<String> DIMENSION =
      Shape.enumeration(
          "ecs:service:DesiredCount",
          "ec2:spot-fleet-request:TargetCapacity",
          "elasticmapreduce:instancegroup:InstanceCount",
          "appstream:fleet:DesiredCapacity",
          "dynamodb:table:ReadCapacityUnits",
          "dynamodb:table:WriteCapacityUnits",
          "dynamodb:index:ReadCapacityUnits",
          "dynamodb:index:WriteCapacityUnits",
          "rds:cluster:ReadReplicaCount",
          "sagemaker:variant:DesiredInstanceCount",
          "custom-resource:ResourceType:Property",
          "comprehend:document-classifier-endpoint:DesiredInferenceUnits",
          "comprehend:entity-recognizer-endpoint:DesiredInferenceUnits",
          "lambda:function:ProvisionedConcurrency",
          "cassandra:table:ReadCapacityUnits",
          "cassandra:table:WriteCapacityUnits",
          "kafka:broker-storage:VolumeSize",
          "elasticache:cache-cluster:Nodes",
          "elasticache:replication-group:NodeGroups",
          "elasticache:replication-group:Replicas",
          "neptune:cluster:ReadReplicaCount",
          "sagemaker:variant:DesiredProvisionedConcurrency",
          "sagemaker:inference-component:DesiredCopyCount",
          "workspaces:workspacespool:DesiredUserSessions");
  static final Shape<String> METRIC =
      Shape.enumeration(
          "DynamoDBReadCapacityUtilization",
          "DynamoDBWriteCapacityUtilization",
          "ALBRequestCountPerTarget",
          "RDSReaderAverageCPUUtilization",
          "RDSReaderAverageDatabaseConnections",
          "EC2SpotFleetRequestAverageCPUUtilization",
          "EC2SpotFleetRequestAverageNetworkIn",
          "EC2SpotFleetRequestAverageNetworkOut",
          "SageMakerVariantInvocationsPerInstance",
          "ECSServiceAverageCPUUtilization",
          "ECSServiceAverageMemoryUtilization",
          "AppStreamAverageCapacityUtilization",
          "ComprehendInferenceUtilization",
          "LambdaProvisionedConcurrencyUtilization",
          "CassandraReadCapacityUtilization",
          "CassandraWriteCapacityUtilization",
          "KafkaBrokerStorageUtilization",
          "ElastiCacheEngineCPUUtilization",
          "ElastiCacheDatabaseMemoryUsagePercentage",
          "ElastiCachePrimaryEngineCPUUtilization",
          "ElastiCacheReplicaEngineCPUUtilization",
          "ElastiCacheDatabaseMemoryUsageCountedForEvictPercentage",
          "NeptuneReaderAverageCPUUtilization",
          "SageMakerVariantProvisionedConcurrencyUtilization",
          "ElastiCacheDatabaseCapacityUsageCountedForEvictPercentage",
          "SageMakerInferenceComponentInvocationsPerCopy",
          "WorkSpacesAverageUserSessionsCapacityUtilization",
          "SageMakerInferenceComponentConcurrentRequestsPerCopyHighResolution",
          "SageMakerVariantConcurrentRequestsPerModelHighResolution",
          "ECSServiceAverageCPUUtilizationHighResolution",
          "ECSServiceAverageMemoryUtilizationHighResolution");
  static final Shape<String> TEXT = Shape.string();
  static final Shape<String> ID = Shape.string(1, 1_600);
  static final Shape<List<String>> IDS = Shape.list(ID, 0, 50);
  static final Shape<Integer> NUMBER = Shape.integer(Integer.MIN_VALUE, Integer.MAX_VALUE);
  static final Shape<String> ARN = Shape.string(1, 1_011);
  static final Shape<String> TAG_KEY = Shape.string(1, 128);
  static final Shape<SequencedMap<String, String>> TAGS = Shape.map(TAG_KEY, Shape.string(0, 256));

  private ScalingShapes() {}

  /// Checks a pattern constraint of the service model, which shapes cannot express.
  static void checkPattern(String value, Member<String> member, Pattern pattern) {
    if (!pattern.matcher(value).matches()) {
      throw ValidationMessages.ofConstraint(
          value,
          member.name(),
          "Member must satisfy regular expression pattern: " + pattern.pattern());
    }
  }
}

package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ScalableTarget;
/// The service-linked role of auto scaling, which exists in every cluster and which nobody can
/// assume.
import dev.evenkeel.frontend.policy.Principal;
import java.util.Objects;

public final class ScalingRole {
  public static final String SERVICE = "dynamodb.application-autoscaling.amazonaws.com";
  public static final String PATH = "/aws-service-role/" + SERVICE + "/";
  public static final String NAME = "AWSServiceRoleForApplicationAutoScaling_DynamoDBTable";

  private ScalingRole() {}

  /// Returns the ARN of the role that the client has named for a target, or else of this role.
  public static String arn(ScalableTarget target) {
    return Objects.requireNonNullElse(target.role(), Principal.IAM + "role" + PATH + NAME);
  }
}

package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.platform.environment.Environment;
import java.util.List;

/// Creates the auto scaling operations, which run on virtual threads.
public final class ScalingOperations {
  private ScalingOperations() {}

  public static List<Operation> of(
      Environment environment, Catalogue catalogue, ScalingStore scalings, Arns arns) {
    Scalables scalables = new Scalables(catalogue, scalings, arns);
    List<Operation.Blocking> operations =
        List.of(
            new RegisterScalableTarget(environment, scalables),
            new DescribeScalableTargets(scalables),
            new DeregisterScalableTarget(scalables),
            new PutScalingPolicy(environment.clock(), scalables),
            new DescribeScalingPolicies(scalables),
            new DeleteScalingPolicy(scalables),
            new DescribeScalingActivities(environment.clock(), scalables),
            new PutScheduledAction(environment.clock(), scalables),
            new DescribeScheduledActions(scalables),
            new DeleteScheduledAction(scalables),
            new TagResource(scalables),
            new UntagResource(scalables),
            new ListTagsForResource(scalables));
    return operations.stream()
        .map(operation -> Operation.onVirtualThread(operation, environment.tasks()))
        .toList();
  }
}

package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Arns;
import dev.evenkeel.api.Operation;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.environment.Environment;
import java.util.List;

/// Creates the auto scaling operations, which run on virtual threads.
public final class ScalingOperations {
  private ScalingOperations() {}

  public static List<Operation> of(
      Environment environment, Catalogue catalogue, Scalings scalings, Arns arns) {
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

package dev.evenkeel.frontend.policy;

import org.jspecify.annotations.Nullable;

/// One action on one resource.
///
/// @param action for example `dynamodb:GetItem`
/// @param resource an ARN, or `*` if the action has no resource
/// @param policy the resource's own policy, or null
/// @param context all condition keys, including those of the principal
public record Access(String action, String resource, @Nullable Policy policy, Context context) {
  public static final String GET_OBJECT = "s3:GetObject";

  /// Whether the resource stands for all objects whose ARNs begin like it, up to its final `*`.
  boolean isOfPrefix() {
    return action.equals(GET_OBJECT) && resource.endsWith("*");
  }

  /// Whether the resource's policy must allow the action, as a role's trust policy must.
  boolean needsTrust() {
    return action.startsWith("sts:AssumeRole") || action.equals(SessionTag.ACTION);
  }
}

package dev.evenkeel.frontend.auth;

import org.jspecify.annotations.Nullable;

/// The region and service that a signature must be scoped to.
record Scope(String region, String service) {
  /// The last element of every credential scope.
  static final String TERMINATOR = "aws4_request";

  /// The `X-Amz-Target` prefix of Application Auto Scaling operations.
  private static final String SCALING = "AnyScaleFrontendService.";

  /// Returns the scope of all requests except auto scaling requests.
  static Scope tables(String region) {
    return new Scope(region, "dynamodb");
  }

  static Scope scaling(String region) {
    return new Scope(region, "application-autoscaling");
  }

  static boolean isScaling(RequestHead head) {
    @Nullable String target = head.header("x-amz-target");
    return target != null && target.startsWith(SCALING);
  }
}

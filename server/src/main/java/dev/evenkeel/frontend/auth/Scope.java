package dev.evenkeel.frontend.auth;

/// The region and service that a signature must be scoped to.
record Scope(String region, String service) {
  /// The last element of every credential scope.
  static final String TERMINATOR = "aws4_request";

  static final String ANY_REGION = "";

  /// Bounds the cache of signing keys, whose entries contain the region.
  private static final int REGION_CHARS_MAX = 64;

  /// The scope of IAM and STS, which are global services. Either service name is accepted.
  static final Scope IDENTITIES = new Scope(ANY_REGION, "iam");

  /// Returns the scope of DynamoDB, its streams and the admin API.
  static Scope tables(String region) {
    return new Scope(region, "dynamodb");
  }

  static Scope scaling(String region) {
    return new Scope(region, "application-autoscaling");
  }

  static Scope lambda(String region) {
    return new Scope(region, "lambda");
  }

  static Scope kms(String region) {
    return new Scope(region, "kms");
  }

  boolean hasRegion(String claimed) {
    return region.equals(ANY_REGION)
        ? claimed.length() <= REGION_CHARS_MAX
        : region.equals(claimed);
  }

  boolean hasService(String claimed) {
    return service.equals(claimed) || (equals(IDENTITIES) && claimed.equals("sts"));
  }
}

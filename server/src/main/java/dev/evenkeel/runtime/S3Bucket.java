package dev.evenkeel.runtime;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/// An S3 bucket, or a prefix within one.
///
/// @param prefix the common prefix of all object keys, without a trailing slash; empty for the
///     whole bucket
/// @param endpoint the URL of an S3-compatible server, or null for AWS S3
public record S3Bucket(String name, String prefix, @Nullable URI endpoint) {
  private static final String HOSTS_OF_AWS = ".*\\.amazonaws\\.com(\\.cn)?";
  private static final String HOSTS_HERE = "localhost|127\\..*|\\[::1]";

  /// Returns the prefix of all object keys, including the trailing slash if it is not empty.
  String root() {
    return prefix.isEmpty() ? "" : prefix + "/";
  }

  /// Whether the bucket is hosted by AWS, so that instance and container roles apply.
  boolean isOfAws() {
    return endpoint == null || endpoint.getHost().matches(HOSTS_OF_AWS);
  }

  boolean isOnThisMachine() {
    return endpoint != null && endpoint.getHost().matches(HOSTS_HERE);
  }

  @Override
  public String toString() {
    String place = "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    return endpoint == null ? place : place + " at " + endpoint;
  }
}

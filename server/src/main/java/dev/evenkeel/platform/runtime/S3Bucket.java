package dev.evenkeel.platform.runtime;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/// An S3 bucket, or a prefix within one.
///
/// @param prefix the common prefix of all object keys, without a trailing slash; empty for the
///   whole bucket
/// @param endpoint the URL of an S3-compatible server, or null for AWS S3
/// @param source null unless the bucket is one of the `--restore-sources`
public record S3Bucket(
    String name, String prefix, @Nullable URI endpoint, @Nullable Source source) {
  private static final String AWS_HOSTS = ".*\\.amazonaws\\.com(\\.cn)?";
  static final String LOOPBACK_HOSTS = "localhost|127\\..*|\\[::1]";

  /// The options of a restore source, which are empty unless they replace those of the process.
  public record Source(String region, String profile) {}

  public S3Bucket(String name, String prefix, @Nullable URI endpoint) {
    this(name, prefix, endpoint, null);
  }

  String region() {
    return source == null ? "" : source.region;
  }

  String profile() {
    return source == null ? "" : source.profile;
  }

  /// Returns the prefix of all object keys, including the trailing slash if it is not empty.
  String root() {
    return prefix.isEmpty() ? "" : prefix + "/";
  }

  /// Whether the bucket is hosted by AWS, so that instance and container roles apply.
  boolean isAws() {
    return endpoint == null || endpoint.getHost().matches(AWS_HOSTS);
  }

  boolean isLocal() {
    return endpoint != null && endpoint.getHost().matches(LOOPBACK_HOSTS);
  }

  @Override
  public String toString() {
    String location = "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    return endpoint == null ? location : location + " at " + endpoint;
  }
}

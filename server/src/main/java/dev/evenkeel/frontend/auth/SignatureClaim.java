package dev.evenkeel.frontend.auth;

import java.time.Instant;
import java.util.List;

/// The signature parameters of a request, before verification.
///
/// @param keyId the access key ID
/// @param scopeDate the date of the credential scope, `yyyyMMdd`
/// @param region the region of the credential scope
/// @param service the service of the credential scope
/// @param terminator the last element of the credential scope
/// @param time when the request was signed
/// @param timestamp the signing time in ISO 8601 basic format, as it was signed
/// @param validSeconds how long the signature is valid, or [#CLOCK_WINDOW] if unspecified
/// @param signedHeaders the header names in the order sent
/// @param signature the signature in lowercase hexadecimal
/// @param presigned whether the signature is in the query string rather than the header
record SignatureClaim(
    String keyId,
    String scopeDate,
    String region,
    String service,
    String terminator,
    Instant time,
    String timestamp,
    long validSeconds,
    List<String> signedHeaders,
    String signature,
    boolean presigned) {
  /// A value of [#validSeconds] meaning that the signature is valid for the allowed clock skew.
  static final long CLOCK_WINDOW = -1;

  static final String ALGORITHM = "AWS4-HMAC-SHA256";

  /// Returns the credential scope as it appears in the string to sign.
  String scope() {
    return scopeDate + "/" + region + "/" + service + "/" + terminator;
  }
}

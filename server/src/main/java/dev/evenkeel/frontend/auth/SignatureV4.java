package dev.evenkeel.frontend.auth;

import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Verifies AWS Signature Version 4 in the `Authorization` header or the query string.
final class SignatureV4 implements Authenticator {
  private static final Duration CLOCK_WINDOW = Duration.ofMinutes(15);
  private static final DateTimeFormatter BASIC =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final int DATE_CHARS = 8;
  private static final String BODY_HASH_HEADER = "x-amz-content-sha256";
  private static final String SIGNED_PREFIX = "x-amz-";

  private final Credential.Source credentials;
  private final Scope scope;
  private final Clock clock;

  SignatureV4(Credential.Source credentials, Scope scope, Clock clock) {
    this.credentials = credentials;
    this.scope = scope;
    this.clock = clock;
  }

  @Override
  public Principal authenticate(RequestHead head, byte[] body) {
    SignatureClaim claim = SignatureParser.read(head);
    requireScope(claim);
    Credential credential = credentials.find(claim.keyId(), sessionToken(head, claim));
    if (credential == null) {
      throw AuthErrors.unknownKey();
    }
    requireInTime(claim);
    requireSigned(head, claim.signedHeaders());
    String bodyHash = Digests.forCurrentThread().sha256(body);
    String stated = head.header(BODY_HASH_HEADER);
    if (stated != null && !stated.equals(bodyHash)) {
      throw AuthErrors.mismatch();
    }
    requireSignature(
        claim,
        CanonicalRequest.of(head, claim.signedHeaders(), bodyHash),
        credential.signingKeys());
    return credential.principal();
  }

  private static @Nullable String sessionToken(RequestHead head, SignatureClaim claim) {
    return claim.presigned()
        ? QueryParameters.parse(head.query()).value("X-Amz-Security-Token")
        : head.header("x-amz-security-token");
  }

  private void requireScope(SignatureClaim claim) {
    StringBuilder problems = new StringBuilder();
    if (!scope.hasRegion(claim.region())) {
      problems
          .append("Credential should be scoped to a valid region, not '")
          .append(claim.region())
          .append("'. ");
    }
    if (!scope.hasService(claim.service())) {
      problems
          .append("Credential should be scoped to correct service: '")
          .append(scope.service())
          .append("'. ");
    }
    if (!claim.terminator().equals(Scope.TERMINATOR)) {
      problems
          .append("Credential should be scoped with a valid terminator: '")
          .append(Scope.TERMINATOR)
          .append("', not '")
          .append(claim.terminator())
          .append("'. ");
    }
    String day = claim.timestamp().substring(0, DATE_CHARS);
    if (!claim.scopeDate().equals(day)) {
      problems
          .append("Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date")
          .append(" from HTTP: '")
          .append(claim.scopeDate())
          .append("' != '")
          .append(day)
          .append("', from '")
          .append(claim.timestamp())
          .append("'.");
    }
    if (!problems.isEmpty()) {
      throw AuthErrors.invalid(problems.toString());
    }
  }

  private void requireInTime(SignatureClaim claim) {
    Instant now = Instant.ofEpochMilli(clock.wallMillis());
    Instant latest = now.plus(CLOCK_WINDOW);
    if (claim.time().isAfter(latest)) {
      throw AuthErrors.invalid(
          "Signature not yet current: "
              + claim.timestamp()
              + " is still later than "
              + BASIC.format(latest)
              + " ("
              + BASIC.format(now)
              + " + 15 min.)");
    }
    boolean stated = claim.validSeconds() != SignatureClaim.CLOCK_WINDOW;
    Duration valid = stated ? Duration.ofSeconds(claim.validSeconds()) : CLOCK_WINDOW;
    Instant earliest = now.minus(valid);
    if (claim.time().isBefore(earliest)) {
      throw AuthErrors.invalid(
          "Signature expired: "
              + claim.timestamp()
              + " is now earlier than "
              + BASIC.format(earliest)
              + " ("
              + BASIC.format(now)
              + " - "
              + valid.toMinutes()
              + " min.)");
    }
  }

  /// Requires the signature to cover `Host` and every `x-amz-` header.
  ///
  /// @param signedHeaders must be sorted and unique; repeated names could make the canonical
  ///   request many times larger than the request
  private static void requireSigned(RequestHead head, List<String> signedHeaders) {
    for (int at = 1; at < signedHeaders.size(); at++) {
      if (signedHeaders.get(at - 1).compareTo(signedHeaders.get(at)) >= 0) {
        throw AuthErrors.mismatch();
      }
    }
    if (Collections.binarySearch(signedHeaders, "host") < 0) {
      throw AuthErrors.unsigned("Host");
    }
    for (String name : head.names()) {
      if (name.regionMatches(true, 0, SIGNED_PREFIX, 0, SIGNED_PREFIX.length())
          && Collections.binarySearch(signedHeaders, name.toLowerCase(Locale.ROOT)) < 0) {
        throw AuthErrors.unsigned(name);
      }
    }
  }

  private void requireSignature(
      SignatureClaim claim, String canonicalRequest, SigningKeys signingKeys) {
    Digests digests = Digests.forCurrentThread();
    String toSign =
        SignatureClaim.ALGORITHM
            + "\n"
            + claim.timestamp()
            + "\n"
            + claim.scope()
            + "\n"
            + digests.sha256(canonicalRequest.getBytes(StandardCharsets.ISO_8859_1));
    byte[] expected =
        digests.hmac(
            signingKeys.of(claim.scopeDate(), new Scope(claim.region(), claim.service())), toSign);
    byte[] expectedText = HexFormat.of().formatHex(expected).getBytes(StandardCharsets.US_ASCII);
    byte[] sentText = claim.signature().getBytes(StandardCharsets.ISO_8859_1);
    if (!MessageDigest.isEqual(expectedText, sentText)) {
      throw AuthErrors.mismatch();
    }
  }
}

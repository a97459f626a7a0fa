package dev.evenkeel.frontend.auth;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Authenticates a request before it is served.
@FunctionalInterface
public interface Authenticator {
  /// Returns the caller.
  ///
  /// @param body the body as received, before any decoding
  /// @throws dev.evenkeel.data.model.ApiException if authentication fails
  Principal authenticate(RequestHead head, byte[] body);

  /// Requires a valid signature for the service that the request addresses.
  ///
  /// @param region the region that signatures must be scoped to, except those for IAM, STS and the
  ///   monitoring pages
  static Authenticator signatureV4(Credential.Source credentials, String region, Clock clock) {
    Authenticator tables = new SignatureV4(credentials, Scope.tables(region), clock);
    Authenticator scaling = new SignatureV4(credentials, Scope.scaling(region), clock);
    Authenticator kms = new SignatureV4(credentials, Scope.kms(region), clock);
    Authenticator lambda = new SignatureV4(credentials, Scope.lambda(region), clock);
    Authenticator pages = new SignatureV4(credentials, Scope.tables(Scope.ANY_REGION), clock);
    Authenticator identities = new SignatureV4(credentials, Scope.IDENTITIES, clock);
    return (head, body) -> {
      if (head.isForLambda()) {
        return lambda.authenticate(head, body);
      }
      Authenticator service =
          switch (head.header("x-amz-target")) {
            // IAM and STS name the operation in the body.
            case null -> head.path().equals("/") ? identities : tables;
            case String target when target.startsWith("AnyScaleFrontendService.") -> scaling;
            case String target when target.startsWith("TrentService.") -> kms;
            default -> tables;
          };
      return (head.method().equals("POST") ? service : pages).authenticate(head, body);
    };
  }

  /// Returns the region that a request's signature is scoped to, or null if it has no well-formed
  /// signature.
  static @Nullable String claimedRegion(RequestHead head) {
    try {
      return SignatureParser.read(head).region();
    } catch (ApiException _) {
      return null;
    }
  }

  /// Returns the service that a request claims to be signed for, or null if it has no well-formed
  /// signature.
  static @Nullable String claimedService(RequestHead head) {
    try {
      return SignatureParser.read(head).service();
    } catch (ApiException _) {
      return null;
    }
  }

  /// Returns the time on the client's clock, or null if the request has none in the SDKs' format.
  static @Nullable Instant claimedTime(RequestHead head) {
    @Nullable String sent = head.header("x-amz-date");
    return sent == null ? null : SignatureParser.parseUsualTime(sent);
  }

  /// Returns the access key that a request claims to be signed with. Returns null if it has no
  /// well-formed signature, or if IAM or STS has issued the key.
  static @Nullable String claimedRootKey(RequestHead head) {
    try {
      return Issuer.isClaimedBy(head) ? null : SignatureParser.read(head).keyId();
    } catch (ApiException _) {
      return null;
    }
  }

  /// Requires a signature once there are keys. Until then, every caller is the root principal,
  /// except one that uses credentials from IAM or STS, so that policies can be tried out.
  static Authenticator whenConfigured(
      BooleanSupplier hasKeys, Credential.Source credentials, String region, Clock clock) {
    Authenticator signed = signatureV4(credentials, region, clock);
    Authenticator issued = signatureV4(credentials, Scope.ANY_REGION, clock);
    return (head, body) ->
        hasKeys.getAsBoolean()
            ? signed.authenticate(head, body)
            : Issuer.isClaimedBy(head) ? issued.authenticate(head, body) : Principal.ANONYMOUS_ROOT;
  }
}

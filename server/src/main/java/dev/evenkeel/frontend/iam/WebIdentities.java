package dev.evenkeel.frontend.iam;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.policy.SessionTag;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.text.ParseException;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Verifies OpenID Connect tokens against the registered providers. Thread-safe; may block to fetch
/// a provider's keys. Fetched keys are cached, and stay in use while the provider is unreachable.
final class WebIdentities {
  private static final String DISCOVERY = "/.well-known/openid-configuration";
  private static final String SOURCE_IDENTITY = "https://aws.amazon.com/source_identity";
  private static final int SUBJECT_CHARS_MAX = 255;
  private static final long CLOCK_SKEW_MILLIS = 60_000;

  /// Only public-key algorithms, because anyone can read a provider's keys.
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  private final Entities entities;
  private final Iam.Fetcher fetcher;

  /// By issuer.
  private final Map<String, JWKSource<SecurityContext>> fetchedKeys = new ConcurrentHashMap<>();

  WebIdentities(Entities entities, Iam.Fetcher fetcher) {
    this.entities = entities;
    this.fetcher = fetcher;
  }

  /// Returns the public keys of a JSON Web Key Set.
  ///
  /// @throws ApiException a ValidationException if there are none
  static String publicKeys(String keySet) {
    try {
      JWKSet keys =
          keySet.strip().startsWith("{") ? JWKSet.parse(keySet).toPublicJWKSet() : new JWKSet();
      if (keys.isEmpty()) {
        throw ApiException.validation("Expected a JSON Web Key Set with at least one public key");
      }
      return keys.toString();
    } catch (ParseException e) {
      throw ApiException.validation("Invalid JSON Web Key Set: " + e.getMessage());
    }
  }

  /// Returns the holder of a valid token.
  WebIdentity verify(String token) {
    try {
      SignedJWT jwt = parse(token);
      JWTClaimsSet claims = jwt.getJWTClaimsSet();
      IamEntity provider = provider(Objects.requireNonNullElse(claims.getIssuer(), ""));
      DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
      processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys(provider)));
      // The library's own check would read the system clock.
      processor.setJWTClaimsSetVerifier((verified, _) -> checkTimes(verified));
      String subject = processor.process(jwt, null).getSubject();
      if (subject == null || subject.isEmpty() || subject.length() > SUBJECT_CHARS_MAX) {
        throw invalid("The token must have a subject of 1 to " + SUBJECT_CHARS_MAX + " characters");
      }
      // As in AWS, the party that a token was issued to replaces its audience.
      @Nullable String party = claims.getStringClaim("azp");
      List<String> audiences = party == null ? claims.getAudience() : List.of(party);
      String audience =
          provider.provider().clientIds().stream()
              .filter(audiences::contains)
              .findFirst()
              .orElseThrow(() -> invalid("Incorrect token audience"));
      return new WebIdentity(provider, subject, audience, tags(claims));
    } catch (RateLimitReachedException _) {
      throw invalid(
          "The token's signing key is unknown, or the provider's keys could not be fetched");
    } catch (KeySourceException e) {
      throw ApiException.of(ApiException.Kind.IDP_COMMUNICATION_ERROR, e.getMessage());
    } catch (ParseException | BadJOSEException | JOSEException | MalformedURLException e) {
      throw invalid("The web identity token could not be validated: " + e.getMessage());
    }
  }

  private List<SessionTag> tags(JWTClaimsSet claims) throws ParseException {
    if (claims.getClaim(SOURCE_IDENTITY) != null) {
      // Policies rely on the absence of aws:SourceIdentity.
      throw ApiException.notSupported("The claim " + SOURCE_IDENTITY);
    }
    return SessionTags.ofClaims(claims);
  }

  /// The library throws unchecked exceptions for some malformed tokens.
  private static SignedJWT parse(String token) throws ParseException {
    try {
      SignedJWT jwt = SignedJWT.parse(token);
      // The result is cached.
      jwt.getJWTClaimsSet();
      return jwt;
    } catch (RuntimeException _) {
      throw invalid("The web identity token is not a JWT");
    }
  }

  private IamEntity provider(String issuer) {
    String name = issuer.replaceFirst("^" + ProviderOperations.SCHEME, "");
    @Nullable IamEntity provider = entities.view().find(Kind.PROVIDER, name);
    if (!name.equals(issuer) && provider != null && provider.name().equals(name)) {
      return provider;
    }
    throw invalid("No OpenIDConnect provider found in your account for " + issuer);
  }

  private void checkTimes(JWTClaimsSet claims) {
    long now = entities.nowMillis();
    @Nullable Date expiry = claims.getExpirationTime();
    if (expiry == null) {
      throw invalid("The token has no expiry time");
    }
    if (expiry.toInstant().toEpochMilli() + CLOCK_SKEW_MILLIS <= now) {
      throw ApiException.of(
          ApiException.Kind.EXPIRED_TOKEN, "Token expired at " + expiry.toInstant());
    }
    @Nullable Date start = claims.getNotBeforeTime();
    if (start != null && start.toInstant().toEpochMilli() - CLOCK_SKEW_MILLIS > now) {
      throw invalid("The token is not valid before " + start.toInstant());
    }
  }

  private JWKSource<SecurityContext> keys(IamEntity provider)
      throws ParseException, MalformedURLException {
    if (!provider.provider().keys().isEmpty()) {
      return new ImmutableJWKSet<>(JWKSet.parse(provider.provider().keys()));
    }
    URI discovery =
        URI.create(ProviderOperations.SCHEME + provider.name().replaceFirst("/$", "") + DISCOVERY);
    URL url = discovery.toURL();
    fetchedKeys.keySet().removeIf(name -> entities.view().find(provider.kind(), name) == null);
    return fetchedKeys.computeIfAbsent(
        provider.name(),
        _ ->
            JWKSourceBuilder.<SecurityContext>create(url, _ -> fetchKeys(discovery))
                .refreshAheadCache(false)
                .outageTolerantForever()
                .build());
  }

  private Resource fetchKeys(URI discovery) throws IOException {
    try {
      String keys =
          JSONObjectUtils.getString(JSONObjectUtils.parse(fetcher.get(discovery)), "jwks_uri");
      if (keys == null || !keys.startsWith(ProviderOperations.SCHEME)) {
        throw new IOException(discovery + " has no jwks_uri with HTTPS");
      }
      return new Resource(fetcher.get(URI.create(keys)), null);
    } catch (ParseException | IllegalArgumentException e) {
      throw new IOException(discovery + " is not a valid discovery document", e);
    }
  }

  private static ApiException invalid(String message) {
    return ApiException.of(ApiException.Kind.INVALID_IDENTITY_TOKEN, message);
  }
}

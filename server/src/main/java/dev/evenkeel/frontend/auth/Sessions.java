package dev.evenkeel.frontend.auth;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.text.JsonParsers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Console sessions. The user enters an access key once, and the browser stores a cookie from which
/// the secret cannot be recovered.
///
/// ```
/// evenkeel-session=<access key id>.<expiry, epoch s>.<hex HMAC-SHA-256 of both under the secret>
/// ```
///
/// Any node that has the key can verify a session. It has the key's permissions, and ends when it
/// expires, when its key is removed, or when the user signs out.
public final class Sessions implements Authenticator {
  private static final JsonParsers PARSERS = new JsonParsers(options -> options);
  private static final String COOKIE = "evenkeel-session=";
  private static final Duration SESSION_DURATION = Duration.ofHours(12);
  private static final String PURPOSE = "evenkeel console session\n";

  /// Matches generated key IDs, and names that are shorter than any secret.
  private static final Pattern NO_SECRET =
      Pattern.compile("\\w{1,15}|(AKIA|ASIA|PEER|INVITE)[0-9A-Z]{16,17}");

  private final Credential.Source credentials;
  private final Revocations revocations;
  private final BooleanSupplier signInRequired;
  private final Clock clock;

  /// The sessions that have ended early. A key's sessions are identified by their expiry times.
  public interface Revocations {
    /// For an endpoint that has no sessions.
    Revocations NONE =
        new Revocations() {
          @Override
          public boolean contains(String keyId, long expiry) {
            return false;
          }

          @Override
          public void add(String keyId, long expiry) {}
        };

    /// Does not block.
    boolean contains(String keyId, long expiry);

    /// Blocks.
    ///
    /// @throws ApiException if other nodes cannot be notified
    void add(String keyId, long expiry);
  }

  private record Session(Credential credential, long expiry) {}

  /// @param signInRequired whether sign-in is currently required
  public Sessions(
      Credential.Source credentials,
      Revocations revocations,
      BooleanSupplier signInRequired,
      Clock clock) {
    this.credentials = credentials;
    this.revocations = revocations;
    this.signInRequired = signInRequired;
    this.clock = clock;
  }

  /// Whether sign-in is required.
  public boolean isSignInRequired() {
    return signInRequired.getAsBoolean();
  }

  /// A newly created session.
  ///
  /// @param user the access key ID
  /// @param cookie the value of the `Set-Cookie` header
  public record NewSession(String user, String cookie) {}

  /// Creates a session for the given access key ID and secret.
  ///
  /// @param body `{"id":"…","secret":"…"}`
  /// @throws ApiException if the credentials are invalid
  public NewSession signIn(RequestHead head, byte[] body) {
    requireSameOrigin(head);
    Credentials sent = Credentials.read(body);
    AccessKey key = verify(sent.id(), sent.secret()).key();
    long expiry = clock.wallMillis() / 1_000 + SESSION_DURATION.toSeconds();
    while (revocations.contains(key.id(), expiry)) {
      expiry++;
    }
    return new NewSession(key.id(), cookie(key.id() + "." + expiry + "." + mac(key, expiry)));
  }

  /// Checks an access key ID and secret that were sent as they are.
  ///
  /// @throws ApiException if they are invalid
  public Credential verify(String id, String secret) {
    @Nullable Credential found = credentials.find(id, null);
    if (found == null || !constantTimeEquals(found.key().secret(), secret)) {
      throw AuthErrors.unknownKey();
    }
    return found;
  }

  /// Returns the caller to record for a rejected signature or session cookie.
  public Principal claimant(RequestHead head) {
    try {
      return claimant(SignatureParser.read(head).keyId());
    } catch (ApiException _) {
      return claimant(cookieValue(head).split("\\.", 2)[0]);
    }
  }

  /// Returns the caller to record for a rejected [#signIn].
  public Principal claimant(byte[] body) {
    try {
      return claimant(Credentials.read(body).id());
    } catch (ApiException _) {
      return Principal.UNSIGNED;
    }
  }

  /// Omits an unknown ID that could be a secret, because users sometimes swap the two.
  public Principal claimant(String keyId) {
    return NO_SECRET.matcher(keyId).matches() || credentials.find(keyId, null) != null
        ? Principal.unverified(keyId)
        : Principal.UNSIGNED;
  }

  /// Revokes the request's session, if it has one. Blocks.
  public void signOut(RequestHead head) {
    @Nullable Session session = session(head);
    if (session != null) {
      revocations.add(session.credential.key().id(), session.expiry);
    }
  }

  /// Returns the `Set-Cookie` value that deletes a browser's cookie.
  public static String expiredCookie() {
    return cookie("") + "; Max-Age=0";
  }

  /// Builds a cookie that scripts cannot read and that is sent only with the console's own
  /// requests.
  private static String cookie(String value) {
    return COOKIE + value + "; Path=/console; HttpOnly; SameSite=Strict";
  }

  /// Returns the ID of the signed-in access key, or null if the request has no valid session.
  public @Nullable String user(RequestHead head) {
    @Nullable Session session = session(head);
    return session != null ? session.credential.key().id() : null;
  }

  private static String cookieValue(RequestHead head) {
    for (String header : head.headers("Cookie")) {
      for (String cookie : header.split("; ?", -1)) {
        if (cookie.startsWith(COOKIE)) {
          return cookie.substring(COOKIE.length());
        }
      }
    }
    return "";
  }

  private @Nullable Session session(RequestHead head) {
    return verified(cookieValue(head));
  }

  private @Nullable Session verified(String value) {
    String[] parts = value.split("\\.", -1);
    if (parts.length != 3 || !parts[1].matches("\\d{1,12}")) {
      return null;
    }
    @Nullable Credential found = credentials.find(parts[0], null);
    long expiry = Long.parseLong(parts[1]);
    return found != null
            && expiry > clock.wallMillis() / 1_000
            && constantTimeEquals(mac(found.key(), expiry), parts[2])
            && !revocations.contains(parts[0], expiry)
        ? new Session(found, expiry)
        : null;
  }

  private static String mac(AccessKey key, long expiry) {
    byte[] secret = key.secret().getBytes(StandardCharsets.UTF_8);
    byte[] mac =
        Digests.forCurrentThread().hmac(Digests.key(secret), PURPOSE + key.id() + "\n" + expiry);
    return HexFormat.of().formatHex(mac);
  }

  /// Compares two strings in constant time.
  private static boolean constantTimeEquals(String expected, String sent) {
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), sent.getBytes(StandardCharsets.UTF_8));
  }

  /// Accepts same-origin requests, provided that the user is signed in if sign-in is required.
  @Override
  public Principal authenticate(RequestHead head, byte[] body) {
    requireSameOrigin(head);
    @Nullable Session session = session(head);
    if (session != null) {
      return session.credential.principal();
    }
    if (isSignInRequired()) {
      throw AuthErrors.missingToken();
    }
    return Principal.ANONYMOUS_ROOT;
  }

  /// Guards against cross-site requests. A page served from another port of this machine can even
  /// make the browser send the cookie, but the `Origin` header identifies that page.
  private static void requireSameOrigin(RequestHead head) {
    String origin = head.header("Origin");
    if (origin != null && !origin.replaceFirst("^https?://", "").equals(head.header("Host"))) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED, "The console does not accept cross-origin requests.");
    }
  }

  private record Credentials(String id, String secret) {
    /// Parses the credentials. Missing members become empty strings, which match no key.
    static Credentials read(byte[] body) {
      String id = "";
      String secret = "";
      try (JsonParser json = PARSERS.open(body)) {
        json.nextToken();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
          String name = json.currentName();
          boolean isString = json.nextToken() == JsonToken.VALUE_STRING;
          id = isString && name.equals("id") ? json.getString() : id;
          secret = isString && name.equals("secret") ? json.getString() : secret;
          json.skipChildren();
        }
      } catch (JacksonException e) {
        throw ApiException.validation("The access key must be sent as JSON");
      }
      return new Credentials(id, secret);
    }
  }
}

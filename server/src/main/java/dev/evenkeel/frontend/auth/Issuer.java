package dev.evenkeel.frontend.auth;

import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Derives the secrets of IAM access keys and of temporary credentials from a cluster secret, so
/// that neither the catalogue nor its archive contains them.
///
/// A cluster secret is an unlisted entry of the [AccessKeys], so it is encrypted, shared between
/// nodes and archived like any access key. Nodes may create several concurrently. Each derived
/// credential therefore names the one that it comes from.
///
/// A rotation adds a secret of the next generation, with the ID `iam.<generation>.<random>`. The
/// secrets of earlier generations are *old*, and stay valid until they are removed.
public final class Issuer {
  /// No key from AWS or from `evenkeel keys add` has these prefixes, which are not Base32.
  public static final String USER_KEY_PREFIX = "AKIAEK89";

  public static final String SESSION_KEY_PREFIX = "ASIAEK89";

  /// The start of a cluster secret's ID. Access key IDs contain no dot.
  private static final String ID_PREFIX = "iam.";

  private static final int SECRET_CHARS = 40;

  /// The time that a new secret gets to reach every process before sessions depend on it.
  private static final Duration SESSION_DELAY = Duration.ofMinutes(1);

  /// Within a generation, the earliest secret has had the most time to reach every process.
  private static final Comparator<AccessKey> PREFERENCE =
      Comparator.comparingInt(Issuer::generation)
          .reversed()
          .thenComparing(AccessKey::created)
          .thenComparing(AccessKey::id);

  private final AccessKeys keys;
  private final @Nullable Announcement announcement;

  /// Sends the keys to the other nodes.
  @FunctionalInterface
  public interface Announcement {
    void send() throws IOException;
  }

  /// @param announcement null if this process must wait for another to create a secret
  public Issuer(AccessKeys keys, @Nullable Announcement announcement) {
    this.keys = keys;
    this.announcement = announcement;
  }

  /// Returns the cluster secret for new keys. Creates one if necessary, and may block to store it.
  ///
  /// @throws ApiException if there is none yet
  public AccessKey current() {
    if (keys.clusterSecrets().isEmpty() && announcement != null) {
      try {
        keys.addClusterSecret(ID_PREFIX);
        announcement.send();
      } catch (IOException e) {
        throw ApiException.internal("cannot store the secret for IAM keys: " + e.getMessage());
      }
    }
    return keys.clusterSecrets().stream()
        .min(PREFERENCE)
        .orElseThrow(() ->
            ApiException.of(
                ApiException.Kind.SERVICE_UNAVAILABLE,
                "this router has not received the secret for IAM keys yet; retry later"));
  }

  /// Returns the cluster secret for a new session, which its client will use at once on any
  /// process.
  public AccessKey forSession(Instant now) {
    return now.isBefore(sessionsSwitchAt())
        ? old().stream().min(PREFERENCE).orElseGet(this::current)
        : current();
  }

  /// Returns the time from which no new session depends on an old secret.
  public Instant sessionsSwitchAt() {
    return current().created().plus(SESSION_DELAY);
  }

  /// Returns the old secrets, which exist only during a rotation.
  public List<AccessKey> old() {
    List<AccessKey> all = keys.clusterSecrets();
    int newest = all.stream().mapToInt(Issuer::generation).max().orElse(0);
    return all.stream().filter(each -> generation(each) < newest).toList();
  }

  /// Sends this process's keys to the other nodes.
  public void announce() throws IOException {
    if (announcement != null) {
      announcement.send();
    }
  }

  /// Adds a secret of the next generation. Blocks.
  public void rotate() throws IOException {
    keys.addClusterSecret(ID_PREFIX + (generation(current()) + 1) + ".");
  }

  private static int generation(AccessKey secret) {
    int end = secret.id().indexOf('.', ID_PREFIX.length());
    return end < 0 ? 0 : Integer.parseInt(secret.id().substring(ID_PREFIX.length(), end));
  }

  public static boolean isClusterSecret(String id) {
    return id.startsWith(ID_PREFIX);
  }

  /// Returns the cluster secret with this ID, or null.
  public @Nullable AccessKey find(String id) {
    return isClusterSecret(id) ? keys.find(id) : null;
  }

  /// Returns a 40-character secret that only holders of the cluster secret can compute.
  ///
  /// @param purpose separates the uses of the same subject
  /// @param subject ASCII text
  public static String derive(AccessKey clusterSecret, String purpose, String subject) {
    byte[] mac =
        Digests.forCurrentThread()
            .hmac(
                Digests.key(clusterSecret.secret().getBytes(StandardCharsets.UTF_8)),
                "evenkeel " + purpose + "\n" + subject);
    return Base64.getEncoder().encodeToString(mac).substring(0, SECRET_CHARS);
  }

  /// Whether a request claims to be signed with a key that IAM or STS has issued.
  static boolean isClaimedBy(RequestHead head) {
    String claim = Objects.requireNonNullElse(head.header("authorization"), head.query());
    return claim.contains(USER_KEY_PREFIX) || claim.contains(SESSION_KEY_PREFIX);
  }
}

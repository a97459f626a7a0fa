package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.SessionTag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A role session. Its token holds all of its state, so any process can verify it.
///
/// ```
/// token = <cluster secret ID>:<payload in Base64>:<signature of the payload>
/// ```
///
/// @param policy the inline session policy, or empty
/// @param provider the ARN of the identity provider, or empty
/// @param claims the condition keys from the web identity token
record SessionToken(
    String accessKey,
    String role,
    String roleId,
    String name,
    long issuedSeconds,
    long expirySeconds,
    String policy,
    List<PolicyRef> managedPolicies,
    String provider,
    Map<String, String> claims,
    List<SessionTag> tags) {
  private static final int VERSION = 1;

  /// The version of a token with tags. A node that would ignore the tags rejects it.
  private static final int TAGGED_VERSION = 2;

  private static final int PARTS = 3;

  /// A token, and the secret of its access key.
  record Signed(SessionToken session, String text, String secret, AccessKey clusterSecret) {
    @Override
    public String toString() {
      return session.accessKey;
    }
  }

  Signed sign(AccessKey clusterSecret) {
    WireWriter out = new WireWriter(256).int8(tags.isEmpty() ? VERSION : TAGGED_VERSION);
    out.text(accessKey)
        .text(role)
        .text(roleId)
        .text(name)
        .int64(issuedSeconds)
        .int64(expirySeconds);
    out.text(policy).varint(managedPolicies.size());
    managedPolicies.forEach(each -> out.text(each.arn()).text(each.id()));
    out.text(provider).varint(claims.size());
    claims.forEach((key, value) -> out.text(key).text(value));
    if (!tags.isEmpty()) {
      out.varint(tags.size());
      tags.forEach(tag -> out.text(tag.key()).text(tag.value()).bool(tag.isTransitive()));
    }
    return signed(clusterSecret, Base64.getEncoder().encodeToString(out.finish()));
  }

  private Signed signed(AccessKey clusterSecret, String payload) {
    return new Signed(
        this,
        text(clusterSecret, payload),
        Issuer.derive(clusterSecret, "session secret", payload),
        clusterSecret);
  }

  private static String text(AccessKey clusterSecret, String payload) {
    return clusterSecret.id()
        + ":"
        + payload
        + ":"
        + Issuer.derive(clusterSecret, "session token", payload);
  }

  /// Returns null unless this cluster has issued the token.
  static @Nullable Signed verify(String text, Issuer issuer) {
    String[] parts = text.split(":", PARTS);
    @Nullable AccessKey clusterSecret = parts.length == PARTS ? issuer.find(parts[0]) : null;
    if (clusterSecret == null
        || !MessageDigest.isEqual(
            text(clusterSecret, parts[1]).getBytes(StandardCharsets.UTF_8),
            text.getBytes(StandardCharsets.UTF_8))) {
      return null;
    }
    try {
      WireReader in = new WireReader(Base64.getDecoder().decode(parts[1]));
      int version = in.int8();
      return version == VERSION || version == TAGGED_VERSION
          ? read(in, version).signed(clusterSecret, parts[1])
          : null;
    } catch (IOException _) {
      return null;
    }
  }

  private static SessionToken read(WireReader in, int version) throws IOException {
    return new SessionToken(
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        in.int64(),
        in.int64(),
        in.text(),
        readPolicies(in),
        in.text(),
        readClaims(in),
        version == TAGGED_VERSION ? readTags(in) : List.of());
  }

  private static List<PolicyRef> readPolicies(WireReader in) throws IOException {
    List<PolicyRef> policies = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      policies.add(new PolicyRef(in.text(), in.text()));
    }
    return policies;
  }

  private static Map<String, String> readClaims(WireReader in) throws IOException {
    Map<String, String> claims = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      claims.put(in.text(), in.text());
    }
    return claims;
  }

  private static List<SessionTag> readTags(WireReader in) throws IOException {
    List<SessionTag> tags = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      tags.add(new SessionTag(in.text(), in.text(), in.bool()));
    }
    return tags;
  }

  String arn() {
    return "arn:aws:sts::" + Principal.ACCOUNT + ":assumed-role/" + role + "/" + name;
  }

  /// Returns the value of `aws:userid`.
  String userId() {
    return roleId + ":" + name;
  }
}

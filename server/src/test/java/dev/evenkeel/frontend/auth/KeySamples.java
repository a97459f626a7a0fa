package dev.evenkeel.frontend.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.formats.Decoded;
import dev.evenkeel.formats.Internals;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;

/// Decodes access keys and console sessions for the golden files. Sealed secrets have a random
/// nonce, so they are only read.
public final class KeySamples {
  private static final byte[] MASTER_KEY = "0123456789abcdef0123456789abcdef".getBytes(UTF_8);

  private KeySamples() {}

  public static Decoded file(byte[] bytes) throws IOException {
    return new Decoded(KeyFileFormat.parse(bytes, new SecretBox(MASTER_KEY, new SecureRandom())));
  }

  public static Decoded masterKey(byte[] bytes) throws IOException {
    Path file = Files.write(Files.createTempFile("golden", ".key"), bytes);
    try {
      return new Decoded(
          new KeyFiles(file, new SecureRandom(), () -> TestKeys.upTo(1)).masterKey(file));
    } finally {
      Files.delete(file);
    }
  }

  public static Decoded archived(String name, byte[] bytes) {
    String text = (String) Internals.call(ArchivedKeys.class, "decrypt", bytes, MASTER_KEY);
    KeyRing ring = KeyRing.parse(text);
    return new Decoded(ring)
        .writesText(text, ring::toString)
        .writesText(
            name, () -> (String) Internals.call(ArchivedKeys.class, "objectName", MASTER_KEY));
  }

  public static Decoded escrowed(String name, byte[] bytes) {
    String text = new String(bytes, UTF_8);
    KeyRing ring = KeyRing.parse(text);
    return new Decoded(ring)
        .writesText(text, (name.contains("/ids/") ? ring.withoutSecrets() : ring)::toString);
  }

  public static Decoded session(String cookie) {
    Sessions sessions =
        TestCredentials.sessions(
            id -> new AccessKey(id, "secret", Instant.EPOCH), () -> true, RealEnvironment.CLOCK);
    Object session = Internals.call(sessions, "verified", cookie);
    return new Decoded(((Credential) Internals.call(session, "credential")).key().id());
  }

  /// Decodes a session token together with its secret, so that the derivation is pinned too.
  public static Decoded roleSession(String token) throws IOException {
    Issuer issuer = issuer();
    return new Decoded(
        Internals.call(Internals.type("frontend.iam.SessionToken"), "verify", token, issuer));
  }

  /// Derives the secret of an IAM access key.
  public static Decoded iamSecret(String keyId) throws IOException {
    IamEntity.Key key = new IamEntity.Key(keyId, "", 0, true);
    return new Decoded(
        Internals.call(
            Internals.type("frontend.iam.Principals"), "secret", issuer().current(), key));
  }

  private static Issuer issuer() throws IOException {
    AccessKeys keys = AccessKeys.inMemory(RealEnvironment.CLOCK);
    keys.merge("iam.TEST 1 1 secret monitoring\n");
    return new Issuer(keys, null);
  }
}

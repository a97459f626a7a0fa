package dev.evenkeel.platform.pem;

import static dev.evenkeel.platform.pem.Der.INTEGER;
import static dev.evenkeel.platform.pem.Der.OCTET_STRING;
import static dev.evenkeel.platform.pem.Der.SEQUENCE;
import static dev.evenkeel.platform.pem.Der.bytes;
import static dev.evenkeel.platform.pem.Der.element;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/// A private CA that issues TLS certificates with ECDSA P-256 keys, as profiled in [RFC
/// 5280](https://www.rfc-editor.org/rfc/rfc5280#section-4). The JDK does all the cryptography. This
/// class only arranges the fields; see `docs/decisions/certificates.md`.
public record CertificateAuthority(PrivateKey key, X509Certificate certificate) {
  /// Certificates are backdated, so that a machine with a slow clock accepts them.
  private static final Duration BACKDATING = Duration.ofHours(1);

  private static final int BIT_STRING = 0x03;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int KEY_IDENTIFIER = 0x80;
  private static final int DNS_NAME = 0x82;
  private static final int IP_ADDRESS = 0x87;
  private static final int EXTENSIONS = 0xA3;
  private static final int UTC_TIME_YEAR_MAX = 2049;
  private static final int COMMON_NAME_CHARS_MAX = 64;
  private static final int KEY_ID_BYTES = 20;
  private static final int SERIAL_BITS = 127;

  private static final byte[] VERSION_3 = bytes("a003020102");
  private static final byte[] ECDSA_WITH_SHA256 = bytes("300a06082a8648ce3d040302");
  private static final byte[] TRUE = bytes("0101ff");
  private static final byte[] SERVER_AUTH = bytes("06082b06010505070301");
  private static final byte[] CLIENT_AUTH = bytes("06082b06010505070302");

  // The object identifiers of extensions.
  private static final byte[] SUBJECT_KEY_ID = bytes("0603551d0e");
  private static final byte[] KEY_USAGE = bytes("0603551d0f");
  private static final byte[] ALTERNATIVE_NAMES = bytes("0603551d11");
  private static final byte[] BASIC_CONSTRAINTS = bytes("0603551d13");
  private static final byte[] AUTHORITY_KEY_ID = bytes("0603551d23");
  private static final byte[] EXTENDED_KEY_USAGE = bytes("0603551d25");

  // The values of the key usage extension.
  private static final byte[] DIGITAL_SIGNATURE = bytes("03020780");
  private static final byte[] SIGN_CERTIFICATES_AND_CRLS = bytes("03020106");

  /// The holder of a certificate.
  ///
  /// @param hosts ASCII DNS names and IP addresses; the first one is also the common name
  /// @param isClient whether the certificate is valid for TLS clients as well as servers
  public record Subject(List<String> hosts, boolean isClient) {}

  public static KeyPair newKeyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /// Creates a self-signed CA that cannot have intermediate CAs. Its name is unique, so that a
  /// client can trust several clusters.
  public static CertificateAuthority create(Instant now, Instant expiry)
      throws GeneralSecurityException {
    KeyPair pair = newKeyPair();
    byte[] id = keyId(pair.getPublic());
    X500Principal name = name("Evenkeel CA " + HexFormat.of().formatHex(id, 0, Integer.BYTES));
    byte[] extensions =
        element(
            SEQUENCE,
            critical(BASIC_CONSTRAINTS, element(SEQUENCE, TRUE, integer(BigInteger.ZERO))),
            critical(KEY_USAGE, SIGN_CERTIFICATES_AND_CRLS),
            extension(SUBJECT_KEY_ID, element(OCTET_STRING, id)));
    return new CertificateAuthority(
        pair.getPrivate(),
        sign(pair.getPrivate(), name, validity(now, expiry), name, pair.getPublic(), extensions));
  }

  /// Reads a CA that [#create] created.
  public static CertificateAuthority read(Path certificate, Path key)
      throws IOException, GeneralSecurityException {
    OwnCertificate own = OwnCertificate.read(certificate, key);
    byte[] id =
        element(OCTET_STRING, element(OCTET_STRING, keyId(own.certificate().getPublicKey())));
    if (own.certificate().getBasicConstraints() < 0
        || !Arrays.equals(id, own.certificate().getExtensionValue("2.5.29.14"))) {
      throw new CertificateException(certificate + " is not a CA that Evenkeel created");
    }
    return new CertificateAuthority(own.key(), own.certificate());
  }

  public X509Certificate issue(Subject subject, PublicKey subjectKey, Instant now, Instant expiry)
      throws GeneralSecurityException {
    byte[][] names =
        subject.hosts().stream().map(CertificateAuthority::generalName).toArray(byte[][]::new);
    byte[] extensions =
        element(
            SEQUENCE,
            critical(BASIC_CONSTRAINTS, element(SEQUENCE)),
            critical(KEY_USAGE, DIGITAL_SIGNATURE),
            extension(
                EXTENDED_KEY_USAGE,
                subject.isClient()
                    ? element(SEQUENCE, SERVER_AUTH, CLIENT_AUTH)
                    : element(SEQUENCE, SERVER_AUTH)),
            extension(ALTERNATIVE_NAMES, element(SEQUENCE, names)),
            extension(SUBJECT_KEY_ID, element(OCTET_STRING, keyId(subjectKey))),
            extension(
                AUTHORITY_KEY_ID,
                element(SEQUENCE, element(KEY_IDENTIFIER, keyId(certificate.getPublicKey())))));
    return sign(
        key,
        certificate.getSubjectX500Principal(),
        validity(now, expiry),
        name(subject.hosts().getFirst()),
        subjectKey,
        extensions);
  }

  private static X509Certificate sign(
      PrivateKey issuerKey,
      X500Principal issuer,
      byte[] validity,
      X500Principal subject,
      PublicKey subjectKey,
      byte[] extensions)
      throws GeneralSecurityException {
    byte[] content =
        element(
            SEQUENCE,
            VERSION_3,
            integer(new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE)),
            ECDSA_WITH_SHA256,
            issuer.getEncoded(),
            validity,
            subject.getEncoded(),
            subjectKey.getEncoded(),
            element(EXTENSIONS, extensions));
    Signature signer = Signature.getInstance("SHA256withECDSA");
    signer.initSign(issuerKey);
    signer.update(content);
    byte[] noUnusedBits = {0};
    byte[] signed =
        element(
            SEQUENCE, content, ECDSA_WITH_SHA256, element(BIT_STRING, noUnusedBits, signer.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }

  private static X500Principal name(String common) {
    return new X500Principal(
        "CN=" + common.substring(0, Math.min(common.length(), COMMON_NAME_CHARS_MAX)));
  }

  private static byte[] generalName(String host) {
    try {
      return element(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
    } catch (IllegalArgumentException _) {
      return element(DNS_NAME, host.getBytes(US_ASCII));
    }
  }

  private static byte[] validity(Instant now, Instant expiry) {
    return element(SEQUENCE, time(now.minus(BACKDATING)), time(expiry));
  }

  private static byte[] time(Instant instant) {
    boolean isShort = instant.atOffset(ZoneOffset.UTC).getYear() <= UTC_TIME_YEAR_MAX;
    String text =
        DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
            .format(instant.atOffset(ZoneOffset.UTC));
    return element(isShort ? UTC_TIME : GENERALIZED_TIME, text.getBytes(US_ASCII));
  }

  private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
    return Arrays.copyOf(
        MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
  }

  private static byte[] integer(BigInteger value) {
    return element(INTEGER, value.toByteArray());
  }

  private static byte[] extension(byte[] id, byte[] value) {
    return element(SEQUENCE, id, element(OCTET_STRING, value));
  }

  private static byte[] critical(byte[] id, byte[] value) {
    return element(SEQUENCE, id, TRUE, element(OCTET_STRING, value));
  }
}

package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Signs requests with Signature Version 4. Supports only `POST /` and the monitoring pages,
/// without a query string.
///
/// Without credentials, it produces a header of the same size with an invalid signature, for
/// endpoints that do not authenticate. Not thread-safe.
///
/// Source: [Create a signed
/// request](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html)
public final class Signer {
  /// The length of a signature in characters.
  public static final int SIGNATURE_LENGTH = 64;

  /// The media type of every request to DynamoDB.
  public static final String CONTENT_TYPE = "application/x-amz-json-1.0";

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final String UNSIGNED = "0".repeat(SIGNATURE_LENGTH);

  private final @Nullable Credentials credentials;
  private final Service service;
  private final String region;
  private final String host;
  private final InstantSource clock;
  private final MessageDigest sha256;
  private final Mac hmac;

  private long second = Long.MIN_VALUE;
  private String stamp = "";
  private String day = "";
  private byte[] signingKey = new byte[0];

  /// @param name the service's name in a signature
  /// @param targetPrefix what precedes an operation's name in `X-Amz-Target`
  public record Service(String name, String contentType, String targetPrefix) {
    public static final Service KINESIS =
        new Service("kinesis", "application/x-amz-json-1.1", "Kinesis_20131202.");
    public static final Service SQS = new Service("sqs", CONTENT_TYPE, "AmazonSQS.");
    private static final Service DYNAMODB =
        new Service("dynamodb", CONTENT_TYPE, "DynamoDB_20120810.");
  }

  /// Creates a signer for DynamoDB.
  public Signer(
      @Nullable Credentials credentials, String region, String host, InstantSource clock) {
    this(Service.DYNAMODB, credentials, region, host, clock);
  }

  Signer(
      Service service,
      @Nullable Credentials credentials,
      String region,
      String host,
      InstantSource clock) {
    this.service = service;
    this.credentials = credentials;
    this.region = region;
    this.host = host;
    this.clock = clock;
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
      hmac = Mac.getInstance("HmacSHA256");
    } catch (GeneralSecurityException e) {
      throw new LinkageError("SHA-256 or HmacSHA256 is not available", e);
    }
  }

  /// Whether this signer has credentials and produces valid signatures.
  public boolean signs() {
    return credentials != null;
  }

  /// Returns the value of the `Host` header.
  public String host() {
    return host;
  }

  /// Returns the session token of temporary credentials, or null.
  public @Nullable String sessionToken() {
    return credentials == null ? null : credentials.sessionToken();
  }

  /// Returns the current time as an `X-Amz-Date` value: 16 characters, of which the first 8 are the
  /// date. Only this method reads the clock, so all parts of a signature use the same second.
  public String stamp() {
    Instant now = clock.instant();
    if (now.getEpochSecond() != second) {
      second = now.getEpochSecond();
      stamp = STAMP.format(now);
      if (!stamp.startsWith(day) || day.isEmpty()) {
        day = stamp.substring(0, 8);
        signingKey = credentials == null ? new byte[0] : signingKey(credentials.secretKey());
      }
    }
    return stamp;
  }

  /// The signature headers of a request, both computed for the same second.
  ///
  /// @param stamp the value of `X-Amz-Date`
  /// @param authorization the value of `Authorization`
  public record Signed(String stamp, String authorization) {}

  /// Signs a request for the operation `target`.
  public Signed sign(String target, byte[] body) {
    return sign("POST\n/", target, body);
  }

  private Signed sign(String request, String target, byte[] body) {
    return new Signed(stamp(), authorization() + signature(request, target, body, 0));
  }

  /// Returns the `Authorization` header up to, but excluding, the signature. Call [#stamp] first.
  public String authorization() {
    String name = credentials == null ? "evenkeelbench" : credentials.accessKey();
    return "AWS4-HMAC-SHA256 Credential="
        + name
        + '/'
        + day
        + '/'
        + region
        + '/'
        + service.name
        + "/aws4_request, SignedHeaders="
        + signedHeaders()
        + ", Signature=";
  }

  /// Returns the signature of a request for `target` with the body `message[from, message.length)`.
  /// Call [#stamp] first.
  public String signature(String target, byte[] message, int from) {
    return signature("POST\n/", target, message, from);
  }

  /// Signs a request for a page such as `/status`. It must have the same headers as an operation,
  /// with the path as its target.
  public Signed signPage(String path) {
    return sign("GET\n" + path, path, new byte[0]);
  }

  /// @param request the method and the path, on separate lines
  private String signature(String request, String target, byte[] message, int from) {
    if (credentials == null) {
      return UNSIGNED;
    }
    sha256.update(message, from, message.length - from);
    String canonical = request + canonicalRequest(target, hex(sha256.digest()));
    String scope = day + '/' + region + '/' + service.name + "/aws4_request";
    String hash = hex(sha256.digest(canonical.getBytes(UTF_8)));
    return hex(hmac(signingKey, "AWS4-HMAC-SHA256\n" + stamp + '\n' + scope + '\n' + hash));
  }

  private String canonicalRequest(String target, String bodyHash) {
    String token = sessionToken();
    return "\n\ncontent-type:"
        + service.contentType
        + "\nhost:"
        + host
        + "\nx-amz-date:"
        + stamp
        + (token == null ? "" : "\nx-amz-security-token:" + token)
        + "\nx-amz-target:"
        + target
        + "\n\n"
        + signedHeaders()
        + '\n'
        + bodyHash;
  }

  private String signedHeaders() {
    return sessionToken() == null
        ? "content-type;host;x-amz-date;x-amz-target"
        : "content-type;host;x-amz-date;x-amz-security-token;x-amz-target";
  }

  private byte[] signingKey(String secret) {
    byte[] key = hmac(("AWS4" + secret).getBytes(UTF_8), day);
    key = hmac(key, region);
    key = hmac(key, service.name);
    return hmac(key, "aws4_request");
  }

  private byte[] hmac(byte[] key, String text) {
    try {
      hmac.init(new SecretKeySpec(key, "HmacSHA256"));
    } catch (GeneralSecurityException e) {
      throw new LinkageError("HmacSHA256 rejected a raw key", e);
    }
    return hmac.doFinal(text.getBytes(ISO_8859_1));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}

package dev.evenkeel.platform.pem;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.spec.InvalidKeySpecException;
import java.util.HexFormat;

/// Just enough ASN.1 DER to write a certificate, and to convert a private key in a legacy format to
/// PKCS #8, which wraps it:
///
/// ```
/// SEQUENCE { INTEGER 0, SEQUENCE { algorithm, parameters }, OCTET STRING { legacy key } }
/// RSAPrivateKey (PKCS #1)   SEQUENCE { 0, modulus, … }
/// ECPrivateKey (SEC 1)      SEQUENCE { 1, OCTET STRING, [0] { curve name }, [1] { … } }
/// ```
final class Der {
  static final int INTEGER = 0x02;
  static final int OCTET_STRING = 0x04;
  private static final int OBJECT_IDENTIFIER = 0x06;
  static final int SEQUENCE = 0x30;
  private static final int PARAMETERS = 0xA0;

  private static final int LONG_FORM = 0x80;
  private static final int VERSION_OF_PKCS12 = 3;

  private static final byte[] VERSION = bytes("020100");
  private static final byte[] RSA = bytes("06092a864886f70d0101010500");
  private static final byte[] EC = bytes("06072a8648ce3d0201");

  private Der() {}

  static byte[] fromPkcs1(byte[] key) {
    return element(SEQUENCE, VERSION, element(SEQUENCE, RSA), element(OCTET_STRING, key));
  }

  /// @throws InvalidKeySpecException if the key does not use a named curve
  static byte[] fromSec1(byte[] key) throws InvalidKeySpecException {
    try {
      ByteBuffer fields = content(ByteBuffer.wrap(key), SEQUENCE);
      content(fields, INTEGER);
      content(fields, OCTET_STRING);
      byte[] curve = remainingBytes(content(fields, PARAMETERS));
      if (curve[0] == OBJECT_IDENTIFIER) {
        return element(SEQUENCE, VERSION, element(SEQUENCE, EC, curve), element(OCTET_STRING, key));
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new InvalidKeySpecException("the key is damaged, or does not name its curve", e);
    }
    throw new InvalidKeySpecException(
        "the key has explicit curve parameters instead of a named curve");
  }

  /// Detects the format of a binary file.
  static PemFile.Form detectFormat(byte[] file) {
    try {
      ByteBuffer fields = content(ByteBuffer.wrap(file), SEQUENCE);
      boolean hasVersion = fields.get(fields.position()) == INTEGER;
      return hasVersion && content(fields, INTEGER).get() == VERSION_OF_PKCS12
          ? PemFile.Form.PKCS12
          : PemFile.Form.DER;
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException _) {
      return PemFile.Form.OTHER;
    }
  }

  /// Consumes the next element and returns its content.
  private static ByteBuffer content(ByteBuffer from, int tag) {
    int found = Byte.toUnsignedInt(from.get());
    int length = Byte.toUnsignedInt(from.get());
    if (length > LONG_FORM) {
      int digits = length - LONG_FORM;
      length = 0;
      for (int i = 0; i < digits; i++) {
        length = length << Byte.SIZE | Byte.toUnsignedInt(from.get());
      }
    }
    if (found != tag || length < 0 || length > from.remaining()) {
      throw new IllegalArgumentException("expected DER tag " + tag + " but found " + found);
    }
    ByteBuffer content = from.slice(from.position(), length);
    from.position(from.position() + length);
    return content;
  }

  private static byte[] remainingBytes(ByteBuffer from) {
    byte[] bytes = new byte[from.remaining()];
    from.get(bytes);
    return bytes;
  }

  static byte[] element(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(tag);
    // DER requires the shortest form of a length. Two bytes are enough for any key or certificate.
    if (content.size() >= 1 << Byte.SIZE) {
      element.write(LONG_FORM + 2);
      element.write(content.size() >>> Byte.SIZE);
    } else if (content.size() >= LONG_FORM) {
      element.write(LONG_FORM + 1);
    }
    element.write(content.size());
    element.writeBytes(content.toByteArray());
    return element.toByteArray();
  }

  static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex);
  }
}

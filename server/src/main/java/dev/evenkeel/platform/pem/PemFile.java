package dev.evenkeel.platform.pem;

import dev.evenkeel.platform.text.StrictText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.spec.InvalidKeySpecException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The parsed contents of a key or certificate file.
///
/// @param blocks the PEM blocks; empty if the file has another format
/// @param form the format of the file
record PemFile(Path path, List<Block> blocks, Form form) {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)(-----END \\1-----|\\z)", Pattern.DOTALL);

  private static final Pattern PLAIN = Pattern.compile("[\\w./+-]+");

  /// File formats, including those that OpenSSL can read but Evenkeel cannot.
  enum Form {
    PEM,
    DER,
    PKCS12,
    OTHER
  }

  /// One key or certificate.
  ///
  /// @param label the block's label, such as `EC PRIVATE KEY`
  /// @param content the text between the BEGIN and END lines
  record Block(String label, String content) {
    boolean isKey() {
      return label.endsWith("PRIVATE KEY");
    }

    boolean isEncrypted() {
      return label.startsWith("ENCRYPTED ") || content.contains("4,ENCRYPTED");
    }

    byte[] der() {
      return Base64.getMimeDecoder().decode(content);
    }
  }

  PemFile {
    blocks = List.copyOf(blocks);
  }

  static PemFile read(Path path) throws IOException, InvalidKeySpecException {
    byte[] content;
    try {
      content = Files.readAllBytes(path);
    } catch (NoSuchFileException e) {
      throw new IOException("file not found: " + path, e);
    } catch (AccessDeniedException e) {
      throw new IOException("no permission to read " + path, e);
    }
    String text;
    try {
      text = StrictText.decode(path.toString(), content);
    } catch (StrictText.InvalidException e) {
      Form form = Der.detectFormat(content);
      if (form == Form.OTHER) {
        throw e;
      }
      return new PemFile(path, List.of(), form);
    }
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      if (matcher.group(3).isEmpty()) {
        throw new InvalidKeySpecException(
            path + " is truncated: missing the line -----END " + matcher.group(1) + "-----");
      }
      // The decoder would skip the backslash of an escaped line break, but not its letter.
      if (matcher.group(2).contains("\\")) {
        throw new InvalidKeySpecException(
            path
                + ", line "
                + text.substring(0, matcher.start(2)).lines().count()
                + ": escaped line breaks; replace each \\n with a line break");
      }
      blocks.add(new Block(matcher.group(1), matcher.group(2)));
    }
    return new PemFile(path, blocks, blocks.isEmpty() ? Form.OTHER : Form.PEM);
  }

  /// Returns an error message that says what is missing and what the file contains instead.
  String missingMessage(String expected) {
    return path
        + switch (form) {
          case PEM -> " contains no " + expected + ", only " + labels();
          case DER -> " is in DER format, not PEM";
          case PKCS12 -> " is in PKCS #12 format, not PEM";
          case OTHER -> " contains no PEM data";
        };
  }

  private String labels() {
    return blocks.stream().map(Block::label).distinct().collect(Collectors.joining(" and "));
  }

  /// Returns advice with the OpenSSL command that writes a usable copy next to this file.
  ///
  /// @param openssl the OpenSSL subcommand and its options
  String conversionAdvice(String openssl) {
    String name = path.toString();
    int dot = name.lastIndexOf('.');
    String stem = dot > name.lastIndexOf('/') + 1 ? name.substring(0, dot) : name;
    String plain = stem + "-plain.pem";
    return String.format(
        Locale.ROOT,
        "use %s instead, after running: openssl %s -in %s -out %s",
        plain,
        openssl,
        quoted(path),
        quoted(Path.of(plain)));
  }

  /// Quotes a path for the shell if necessary.
  static String quoted(Path path) {
    String name = path.toString();
    return PLAIN.matcher(name).matches() ? name : "'" + name.replace("'", "'\\''") + "'";
  }
}

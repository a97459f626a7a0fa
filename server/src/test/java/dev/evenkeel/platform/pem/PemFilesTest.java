package dev.evenkeel.platform.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.evenkeel.platform.runtime.ExternalCommand;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests keys and certificates in the formats that OpenSSL and users produce. When a file is
/// rejected, the test runs the conversion command from the error message.
class PemFilesTest {
  private static final Pattern ADVICE = Pattern.compile("use (.*) instead, after running: (.*)");

  @TempDir private static Path directory;

  @BeforeAll
  static void createKeysAndCertificates() throws Exception {
    ExternalCommand.assumeInstalled("openssl");
    shell(
        """
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:prime256v1 -out ec.pem
        openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out rsa.pem
        openssl genpkey -algorithm ED25519 -out ed25519.pem
        openssl req -x509 -key rsa.pem -subj /CN=root -days 2 -out root.crt
        openssl req -new -key ed25519.pem -subj /CN=between -out between.csr
        echo basicConstraints=CA:TRUE >ca.ext
        openssl x509 -req -in between.csr -CA root.crt -CAkey rsa.pem -CAcreateserial -days 2 \
          -extfile ca.ext -out between.crt
        openssl req -new -key ec.pem -subj /CN=node-1 -out node.csr
        openssl x509 -req -in node.csr -CA between.crt -CAkey ed25519.pem -CAcreateserial -days 2 \
          -out node.crt
        """);
  }

  private static void shell(String commands) throws IOException, InterruptedException {
    ExternalCommand.run(directory, commands).orFail();
  }

  private static PrivateKey key(String file) throws IOException, GeneralSecurityException {
    return PemKey.read(directory.resolve(file));
  }

  private static List<X509Certificate> certificates(String file)
      throws IOException, GeneralSecurityException {
    return PemCertificates.read(directory.resolve(file));
  }

  @ParameterizedTest
  @CsvSource({
    "ec, ec",
    "rsa, rsa -traditional",
    "ed25519, pkey",
  })
  void readsLegacyAndPkcs8Keys(String key, String openssl) throws Exception {
    shell("openssl %s -in %s.pem -out old.pem".formatted(openssl, key));
    assertThat(secret(key("old.pem"))).isEqualTo(secret(key(key + ".pem")));
  }

  private static Object secret(PrivateKey key) {
    return key instanceof ECPrivateKey curve ? curve.getS() : key;
  }

  @Test
  void keyWithTheParametersOfItsCurveIsRead() throws Exception {
    shell("openssl ecparam -name secp384r1 -genkey -out curve.pem");
    assertThat(Files.readString(directory.resolve("curve.pem"))).contains("BEGIN EC PARAMETERS");
    assertThat(key("curve.pem").getAlgorithm()).isEqualTo("EC");
  }

  @Test
  void byteOrderMarkAndWindowsLineBreaksAreRead() throws Exception {
    for (String file : new String[] {"ec.pem", "node.crt"}) {
      String text = "\uFEFF" + Files.readString(directory.resolve(file)).replace("\n", "\r\n  ");
      Files.writeString(directory.resolve("saved-" + file), text);
    }
    assertThat(key("saved-ec.pem")).isEqualTo(key("ec.pem"));
    assertThat(certificates("saved-node.crt")).isEqualTo(certificates("node.crt"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
  void rejectsOtherEncodings(Charset encoding) throws Exception {
    Files.writeString(
        directory.resolve("wide.pem"), Files.readString(directory.resolve("ec.pem")), encoding);
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> key("wide.pem"))
        .withMessageEndingWith("wide.pem, line 1: invalid UTF-8; convert it to UTF-8");
  }

  @Test
  void rejectsKeyCopiedFromJson() throws Exception {
    String text = Files.readString(directory.resolve("ec.pem")).replace("\n", "\\n");
    Files.writeString(directory.resolve("json.pem"), "# a key\n" + text);
    assertRejected(
        "json.pem", "json.pem, line 2: escaped line breaks; replace each \\n with a line break");
  }

  @Test
  void chainInOneFileWithItsKeyIsPutInOrder() throws Exception {
    shell("cat root.crt between.crt ec.pem node.crt >all.pem");
    assertThat(PemCertificates.chain(certificates("all.pem"), key("all.pem")))
        .extracting(each -> each.getSubjectX500Principal().getName())
        .containsExactly("CN=node-1", "CN=between", "CN=root");
    assertThat(PemCertificates.chain(certificates("node.crt"), key("rsa.pem"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "pkcs8 -topk8 -passout pass:word, is password-protected, -passin pass:word",
    "ec -aes256 -passout pass:word, is password-protected, -passin pass:word",
    "pkey -outform DER, is in DER format, ''",
    "ec -outform DER, is in DER format, ''",
    "pkcs12 -export -inkey ec.pem -in node.crt -passout pass:word, is in PKCS #12 format,"
        + " -passin pass:word",
  })
  void suggestedCommandConvertsRejectedKey(String openssl, String what, String password)
      throws Exception {
    String input = openssl.contains("-in ") ? "" : " -in ec.pem";
    shell("openssl %s%s -out \"node's key.key\"".formatted(openssl, input));
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> key("node's key.key"))
        .withMessageContaining(what)
        .satisfies(error -> assertThat(key(converted(error, password))).isEqualTo(key("ec.pem")));
  }

  @ParameterizedTest
  @CsvSource({
    "x509 -trustout, TRUSTED CERTIFICATE, ''",
    "pkcs12 -export -nokeys -passout pass:word, is in PKCS #12 format, -passin pass:word",
  })
  void suggestedCommandConvertsRejectedCertificate(String openssl, String what, String password)
      throws Exception {
    shell("openssl %s -in node.crt -out odd.crt".formatted(openssl));
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> certificates("odd.crt"))
        .withMessageContaining(what)
        .satisfies(error ->
            assertThat(certificates(converted(error, password)))
                .isEqualTo(certificates("node.crt")));
  }

  /// Runs the command suggested in an error message, supplying the password, and returns the
  /// converted file.
  private static String converted(Exception error, String password) throws Exception {
    Matcher advice = ADVICE.matcher(String.valueOf(error.getMessage()));
    assertThat(advice.find()).as(error.getMessage()).isTrue();
    shell(advice.group(2) + " " + password);
    return directory.relativize(Path.of(advice.group(1))).toString();
  }

  @Test
  void certificateInBinaryFormIsRead() throws Exception {
    shell(
        """
        openssl x509 -in node.crt -outform DER -out node.der
        openssl crl2pkcs7 -nocrl -certfile node.crt -out node.p7b
        """);
    assertThat(certificates("node.der")).isEqualTo(certificates("node.crt"));
    assertThat(certificates("node.p7b")).isEqualTo(certificates("node.crt"));
  }

  @Test
  void reportsSwappedOrTruncatedFiles() throws Exception {
    shell("head -n 3 ec.pem >half.pem; echo password >note.txt; : >empty.pem");
    assertRejected("node.crt", "node.crt contains no private key, only CERTIFICATE");
    assertRejected("half.pem", "half.pem is truncated: missing the line -----END PRIVATE KEY-----");
    assertRejected("note.txt", "note.txt contains no PEM data");
    assertRejected("empty.pem", "empty.pem contains no PEM data");
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> certificates("ec.pem"))
        .withMessageContaining("ec.pem contains no certificate, only PRIVATE KEY");
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> key("none.pem"))
        .withMessage("file not found: " + directory.resolve("none.pem"));
  }

  private static void assertRejected(String file, String message) {
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> key(file))
        .withMessageContaining(message);
  }
}

package dev.evenkeel.platform.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.pem.CertificateAuthority.Subject;
import dev.evenkeel.platform.runtime.ExternalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateAuthorityTest {
  private final Instant now = Instant.now();
  private final Instant tomorrow = now.plus(Duration.ofDays(1));

  @TempDir private Path directory;
  private CertificateAuthority authority;

  @BeforeEach
  void createAuthority() throws Exception {
    authority = CertificateAuthority.create(now, tomorrow);
    Files.writeString(directory.resolve("ca.crt"), PemText.of(authority.certificate()));
  }

  @ParameterizedTest
  @CsvSource({
    "false, -purpose sslserver -verify_hostname db.example.com, true",
    "false, -verify_ip 10.0.0.1, true",
    "false, -verify_ip fd00::1, true",
    "false, -verify_hostname other.example.com, false",
    "false, -verify_ip 10.0.0.2, false",
    "false, -purpose sslclient, false",
    "true, -purpose sslclient, true",
    "true, -purpose sslserver, true",
  })
  void opensslAcceptsOnlyTheCertifiedNamesAndPurposes(
      boolean isClient, String options, boolean isValid) throws Exception {
    issue(new Subject(List.of("db.example.com", "10.0.0.1", "fd00::1"), isClient), tomorrow);
    ExternalCommand result = verify(options);
    assertThat(result.status() == 0).as(result.output()).isEqualTo(isValid);
  }

  @Test
  void nameMayBeLongerThanACommonName() throws Exception {
    String host = ("x".repeat(60) + ".").repeat(4) + "com";
    issue(new Subject(List.of(host), false), tomorrow);
    verify("-verify_hostname " + host).orFail();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2049-12-31T23:59:59Z", "2050-01-01T00:00:00Z"})
  void encodesBothFormsOfTime(Instant expiry) throws Exception {
    X509Certificate certificate = issue(new Subject(List.of("db"), false), expiry);
    assertThat(certificate.getNotAfter().toInstant()).isEqualTo(expiry);
    assertThat(certificate.getNotBefore().toInstant()).isBefore(now.minusSeconds(600));
  }

  @ParameterizedTest
  @CsvSource({"0, 0400", "127, 047f", "128, 048180", "255, 0481ff", "256, 04820100"})
  void lengthsHaveTheShortestForm(int length, String header) {
    assertThat(HexFormat.of().formatHex(Der.element(Der.OCTET_STRING, new byte[length])))
        .isEqualTo(header + "00".repeat(length));
  }

  @Test
  void rejectsAnotherProgramsAuthority() throws Exception {
    ExternalCommand.assumeInstalled("openssl");
    ExternalCommand.run(
            directory,
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=x -keyout ca.key -out ca.crt")
        .orFail();
    assertThatThrownBy(() ->
            CertificateAuthority.read(directory.resolve("ca.crt"), directory.resolve("ca.key")))
        .hasMessageEndingWith("is not a CA that Evenkeel created");
  }

  private X509Certificate issue(Subject subject, Instant expiry) throws Exception {
    X509Certificate certificate =
        authority.issue(subject, CertificateAuthority.newKeyPair().getPublic(), now, expiry);
    Files.writeString(directory.resolve("own.crt"), PemText.of(certificate));
    return certificate;
  }

  private ExternalCommand verify(String options) throws Exception {
    ExternalCommand.assumeInstalled("openssl");
    return ExternalCommand.run(
        directory,
        "openssl verify -x509_strict -check_ss_sig -auth_level 3 -CAfile ca.crt "
            + options
            + " own.crt");
  }
}

package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that certificates that peers would not accept are rejected with a reason, and that new
/// ones are reloaded.
@Tag("extended")
class CertificateFilesTest {
  @TempDir private static Path directory;
  private static Certificates authority;
  private static TlsFiles good;

  @BeforeAll
  static void createAuthority() throws Exception {
    authority = Certificates.in(directory);
    good = authority.issue("node-1");
  }

  private static void assertRejected(TlsFiles files, int node, String reason) {
    assertThatThrownBy(() -> CertificateFiles.open(files, node))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(files.certificate().toString())
        .hasMessageContaining(reason);
  }

  @Test
  void acceptsCertificateForClientAndServerUse() throws Exception {
    TlsFiles both = authority.issue("node-2", "-ext", "eku=serverAuth,clientAuth");
    assertThat(CertificateFiles.open(both, 2).current().problem()).isNull();
  }

  @Test
  void rejectsClientOnlyOrServerOnlyCertificate() throws Exception {
    assertRejected(
        authority.issue("node-3", "-ext", "eku=serverAuth"), 3, "is not valid for TLS clients");
    assertRejected(
        authority.issue("node-4", "-ext", "eku=clientAuth"), 4, "is not valid for TLS servers");
  }

  @Test
  void rejectsExpiredCertificate() throws Exception {
    assertRejected(
        authority.issue("node-5", "-startdate", "-10d", "-validity", "5"), 5, "expired on 20");
  }

  @Test
  void rejectsCertificateOfAnotherNode() {
    assertRejected(good, 2, "the certificate of node-1 does not name node 2");
  }

  @Test
  void rejectsMismatchedKey() throws Exception {
    TlsFiles other = authority.issue("node-6");
    assertRejected(
        new TlsFiles(good.certificate(), other.key(), good.authority()),
        1,
        "the key does not match the certificate");
  }

  @Test
  void rejectsCertificateFromAnotherCa() throws Exception {
    TlsFiles foreign = Certificates.in(directory.resolve("other")).issue("node-1");
    assertRejected(
        new TlsFiles(good.certificate(), good.key(), foreign.authority()),
        1,
        "was not issued by a CA in --node-ca");
  }

  @Test
  void reloadsNewFilesAndIgnoresBrokenOnes() throws Exception {
    Path own = Files.createDirectory(directory.resolve("own"));
    TlsFiles files =
        new TlsFiles(own.resolve("node.crt"), own.resolve("node.key"), good.authority());
    copy(good, files);
    CertificateFiles<NodeCertificates> certificates = CertificateFiles.open(files, 1);
    NodeCertificates first = certificates.current();
    certificates.poll();
    assertThat(certificates.current()).isSameAs(first);

    // Replace only the certificate, so that it no longer matches the key.
    TlsFiles next = Certificates.in(directory.resolve("next")).issue("node-1");
    Files.copy(next.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    certificates.poll();
    certificates.poll();
    assertThat(certificates.current()).isSameAs(first);

    TlsFiles renewed = authority.issue("node-1.example");
    copy(renewed, files);
    certificates.poll();
    assertThat(NodeCertificates.names(certificates.current().own()))
        .containsExactly("node-1.example");
  }

  @Test
  void expiryIsThatOfTheCaIfItComesFirst() throws Exception {
    TlsFiles lasting = authority.issue("node-7", "-validity", "400");
    X509Certificate ca = PemCertificates.read(lasting.authority()).getFirst();

    assertThat(CertificateFiles.open(lasting, 7).expiry()).isEqualTo(ca.getNotAfter().toInstant());
  }

  @Test
  void expiringCertificatesAreReportedAtStartup() throws Exception {
    try (CapturedWarnings warnings = CapturedWarnings.ofPackage(CertificateFiles.class)) {
      CertificateFiles.open(good, 1).poll();
      EndpointTls.open(good.certificate(), good.key());
      assertThat(warnings.messages())
          .map(message -> message.replaceFirst(" expires within .*", ""))
          .containsExactly(
              "TLS connections between nodes: the certificate of node-1",
              "TLS connections between nodes: the certificate of CN=authority",
              "TLS connections from clients: the certificate of node-1");
    }
  }

  @Test
  void runningProcessWarnsDailyDuringTheLast30Days() throws Exception {
    List<X509Certificate> own = PemCertificates.read(good.certificate());
    Instant expiry = own.getFirst().getNotAfter().toInstant();
    ExpiryWarnings warnings = new ExpiryWarnings();
    List<String> logged = new ArrayList<>();
    for (int hours = -40 * 24; hours < 3 * 24; hours++) {
      logged.addAll(warnings.due(own, expiry.plus(Duration.ofHours(hours))));
    }
    assertThat(logged).hasSize(31);
    assertThat(logged.getFirst()).contains("expires within 30 days, on " + expiry);
    assertThat(logged.getLast()).contains("expired on " + expiry);
  }

  private static void copy(TlsFiles from, TlsFiles to) throws IOException {
    Files.copy(from.certificate(), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(from.key(), to.key(), StandardCopyOption.REPLACE_EXISTING);
  }
}

package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the certificate that a server presents to clients, and the host name that they must use.
@Tag("extended")
class EndpointTlsTest {
  @TempDir private static Path directory;
  private static Certificates authority;

  @BeforeAll
  static void createAuthority() throws Exception {
    authority = Certificates.in(directory);
  }

  private static String host(String name, String... more) throws Exception {
    TlsFiles files = authority.issue(name, more);
    return EndpointTls.open(files.certificate(), files.key())
        .host(InetAddress.ofLiteral("127.0.0.1"));
  }

  @Test
  void hostNameComesFromTheCertificate() throws Exception {
    assertThat(host("db.example.com")).isEqualTo("db.example.com");
    assertThat(host("first.example.com", "-ext", "san=dns:first.example.com,dns:localhost"))
        .isEqualTo("localhost");
    assertThat(host("second.example.com", "-ext", "san=dns:second.example.com,ip:127.0.0.1"))
        .isEqualTo("127.0.0.1");
    assertThat(host("*.example.com")).isEqualTo("127.0.0.1");
  }

  @Test
  void reloadsChangedFiles() throws Exception {
    TlsFiles old = authority.issue("old.example.com");
    Path certificate = Files.copy(old.certificate(), directory.resolve("server.crt"));
    Path key = Files.copy(old.key(), directory.resolve("server.key"));
    EndpointTls tls = EndpointTls.open(certificate, key);
    SslContext before = tls.get();
    tls.poll();
    assertThat(tls.get()).isSameAs(before);
    TlsFiles issued = authority.issue("new.example.com");
    Files.copy(issued.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
    tls.poll();
    assertThat(tls.get()).as("a certificate without its key").isSameAs(before);
    Files.copy(issued.key(), key, StandardCopyOption.REPLACE_EXISTING);
    tls.poll();
    assertThat(tls.get()).isNotSameAs(before);
    assertThat(tls.host(InetAddress.getLoopbackAddress())).isEqualTo("new.example.com");
  }

  @Test
  void rejectsMismatchedFiles() throws Exception {
    TlsFiles one = authority.issue("one.example.com");
    TlsFiles other = authority.issue("other.example.com");
    assertThatThrownBy(() -> EndpointTls.open(one.certificate(), other.key()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the key does not match the certificate");
    assertThatThrownBy(() -> EndpointTls.open(one.certificate(), one.certificate()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("contains no private key");
  }
}

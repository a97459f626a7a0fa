package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.platform.pem.Authorities;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.runtime.EndpointTls;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all endpoint tests over TLS.
@Tag("extended")
class EncryptedEndpointTest extends HttpEndpointTest {
  @TempDir private static Path directory;
  private static EndpointTls tls;
  private static SSLContext client;

  /// Whether the next client uses plain HTTP.
  private boolean plain;

  @BeforeAll
  static void createCertificate() throws Exception {
    TlsFiles files = Certificates.in(directory).issue("localhost");
    tls = EndpointTls.open(files.certificate(), files.key());
    client = SSLContext.getInstance("TLS");
    client.init(null, Authorities.trustManagers(PemCertificates.read(files.authority())), null);
  }

  @Override
  HttpOptions customize(HttpOptions options) {
    return options.withTls(tls);
  }

  /// The server closes the connection without a handshake. The client sees a reset if its
  /// ClientHello was sent by then, and the end of the stream otherwise.
  @Override
  void assertConnectionRejected(Socket client) throws IOException {
    InputStream in = client.getInputStream();
    assertThatThrownBy(in::read).isInstanceOfAny(SSLException.class, SocketException.class);
  }

  @Override
  Socket socket(InetSocketAddress address) throws IOException {
    if (plain) {
      return super.socket(address);
    }
    return client.getSocketFactory().createSocket(address.getAddress(), address.getPort());
  }

  @Test
  void olderClientsAreServed() throws IOException {
    SSLSocket socket = (SSLSocket) connect(open(true));
    socket.setEnabledProtocols(new String[] {"TLSv1.2"});
    write(socket, HttpHarness.post("Echo", "1"));
    assertThat(read(socket).text()).isEqualTo("1");
    assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.2");
  }

  @Test
  void plainHttpClientGetsAnExplanation() throws IOException {
    plain = true;
    Socket socket = connect(open(true));
    write(socket, HttpHarness.post("Echo", "1"));
    assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
        .startsWith("HTTP/1.1 400 ")
        .contains("use an endpoint that starts with https://");
  }
}

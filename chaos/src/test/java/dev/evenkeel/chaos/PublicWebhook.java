package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.pem.CertificateAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// An HTTPS webhook on loopback. Its CA takes the place of the public CAs in a build's JVM.
final class PublicWebhook implements AutoCloseable {
  private static final String PASSWORD = "changeit";

  private final HttpsServer server;
  private final Path trustStore;
  private final List<String> received = new CopyOnWriteArrayList<>();

  PublicWebhook(Path directory) throws IOException, GeneralSecurityException {
    Instant now = Instant.now();
    Instant expiry = now.plus(Duration.ofDays(1));
    CertificateAuthority authority = CertificateAuthority.create(now, expiry);
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("ca", authority.certificate());
    trustStore = directory.resolve("cacerts");
    try (OutputStream out = Files.newOutputStream(trustStore)) {
      store.store(out, PASSWORD.toCharArray());
    }

    KeyPair pair = CertificateAuthority.newKeyPair();
    var subject = new CertificateAuthority.Subject(List.of("localhost"), false);
    X509Certificate[] chain = {authority.issue(subject, pair.getPublic(), now, expiry)};
    store.setKeyEntry("server", pair.getPrivate(), PASSWORD.toCharArray(), chain);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);

    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/",
        exchange -> {
          received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
  }

  String url() {
    return "https://localhost:" + server.getAddress().getPort();
  }

  Executable trustedBy(Executable build) {
    return build.with(
        List.of(
            "-Djavax.net.ssl.trustStore=" + trustStore,
            "-Djavax.net.ssl.trustStorePassword=" + PASSWORD));
  }

  /// Waits for a request whose body contains all the texts.
  void await(String... texts) throws Exception {
    Await.until(
        Duration.ofMinutes(3),
        "a request with " + List.of(texts),
        () -> received.stream().anyMatch(body -> Stream.of(texts).allMatch(body::contains)));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

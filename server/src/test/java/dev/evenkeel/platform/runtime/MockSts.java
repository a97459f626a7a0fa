package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// An STS on loopback that issues the credentials of [BucketServer] for one role. They expire soon,
/// so that the SDK renews them.
public final class MockSts implements AutoCloseable {
  public static final String ROLE = "arn:aws:iam::111122223333:role/archive";

  /// The decoded forms of all requests.
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final HttpServer server;

  public MockSts() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  /// Returns the system properties that point the SDK here. Without a region, it would call AWS.
  public Map<String, String> properties() {
    return Map.of(
        "aws.endpointUrlSts",
        "http://127.0.0.1:" + server.getAddress().getPort(),
        "aws.region",
        "us-east-1",
        "aws.disableEc2Metadata",
        "true");
  }

  private void respond(HttpExchange exchange) throws IOException {
    String form =
        URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
    requests.add(form);
    String body =
        !form.contains(ROLE)
            ? "<ErrorResponse><Error><Code>AccessDenied</Code><Message>a secret</Message></Error></ErrorResponse>"
            : """
            <%1$sResponse><%1$sResult><Credentials><AccessKeyId>%2$s</AccessKeyId><SecretAccessKey>%3$s</SecretAccessKey>
            <SessionToken>session</SessionToken><Expiration>%4$s</Expiration></Credentials></%1$sResult></%1$sResponse>
            """
                .formatted(
                    form.replaceFirst("(?s).*Action=(\\w+).*", "$1"),
                    BucketServer.ACCESS_KEY,
                    BucketServer.SECRET,
                    Instant.now().plusSeconds(70));
    exchange.sendResponseHeaders(form.contains(ROLE) ? 200 : 403, 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

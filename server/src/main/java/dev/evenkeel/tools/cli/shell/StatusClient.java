package dev.evenkeel.tools.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Signer;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// An HTTP client for the status pages of a running node.
///
/// @param endpoint the endpoint as the user wrote it
/// @param trust the certificates to trust if the endpoint uses HTTPS
/// @param credentials signs requests, for a node with `--private-monitoring`; may be null
public record StatusClient(String endpoint, Trust trust, @Nullable Credentials credentials) {
  private static final int OK = 200;

  public StatusClient(String endpoint, Trust trust) {
    this(endpoint, trust, null);
  }

  /// Sends a GET request and returns the response body.
  ///
  /// @param timeout how long to wait for the node
  public String get(String path, Duration timeout) throws CommandException {
    return body("GET", path, timeout);
  }

  /// Sends a POST request and returns the response body.
  public String post(String path, Duration timeout) throws CommandException {
    return body("POST", path, timeout);
  }

  private String body(String method, String path, Duration timeout) throws CommandException {
    URI page = page(path);
    try {
      HttpURLConnection connection = Connections.open(page, trust, timeout);
      connection.setRequestMethod(method);
      if (credentials != null && method.equals("GET")) {
        Signer signer =
            new Signer(
                credentials, "local", new Target(page, "", null).host(), InstantSource.system());
        Connections.sign(connection, path, signer.signPage(path), signer.sessionToken());
      }
      if (method.equals("POST")) {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(0);
        connection.getOutputStream().close();
      }
      int status = connection.getResponseCode();
      String body = new String(Connections.readBody(connection), UTF_8);
      if (status == HttpURLConnection.HTTP_UNAVAILABLE && path.equals("/status")) {
        throw CommandException.failure(whyStarting(body) + "; retry later");
      }
      if (status == HttpURLConnection.HTTP_UNAUTHORIZED && credentials == null) {
        throw CommandException.failure(
            page + " requires an access key; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
      }
      if (status != OK) {
        boolean hasMessage =
            Objects.requireNonNullElse(connection.getContentType(), "").startsWith("text/plain")
                && !body.isBlank();
        throw CommandException.failure(
            hasMessage ? body.strip() : page + " returned HTTP " + status);
      }
      return body;
    } catch (SSLException e) {
      throw CommandException.failure(
          "cannot reach a node at " + endpoint + " (" + Trust.reason(e) + ")");
    } catch (IOException e) {
      throw CommandException.failure("cannot reach a node at " + endpoint);
    }
  }

  private static String whyStarting(String status) {
    List<AttributeValue> problems;
    try {
      problems = Responses.elements(Responses.members(JsonText.parse(status)).get("problems"));
    } catch (SyntaxException _) {
      // A load balancer has responded.
      problems = List.of();
    }
    return problems.isEmpty()
        ? "the node is starting or waiting for a quorum"
        : Responses.text(problems.getFirst());
  }

  private URI page(String path) throws CommandException {
    try {
      URI uri = URI.create(endpoint);
      if (uri.getHost() == null || !String.valueOf(uri.getScheme()).matches("https?")) {
        throw new IllegalArgumentException("no host");
      }
      return uri.resolve(path);
    } catch (IllegalArgumentException e) {
      throw ServerOptions.invalidEndpoint(endpoint);
    }
  }
}

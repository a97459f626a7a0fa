package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.runtime.Proxies;
import dev.evenkeel.tools.gameday.Result;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/// Calls functions over HTTP or HTTPS. A URL whose path ends in `/invocations` follows Lambda's
/// Invoke API, and any other is a webhook.
public final class HttpFunctions implements FunctionTransport, AutoCloseable {

  /// Lambda's limit, which is enough to list 10,000 failed records.
  private static final int RESPONSE_BYTES_MAX = 6 << 20;

  private static final int TOO_LARGE = 413;
  private static final int BAD_GATEWAY = 502;

  /// The statuses with which a proxy or an overloaded webhook declines a request.
  private static final Set<Integer> DECLINED = Set.of(401, 403, 404, 408, 429, 502, 503, 504);

  private static final Pattern ERROR_TYPE = Pattern.compile("[\\w.$:]{1,100}");

  /// How the runtime interface emulator ends the body of a call that has timed out.
  private static final Pattern TIMED_OUT =
      Pattern.compile("Task timed out after [\\d.]{1,10} seconds\\s?$");

  private final SortedMap<String, URI> urls;
  private final Duration timeout;
  private final SharedHttpClient client;

  /// @param urls by function name; a user name and password are sent by basic authentication
  public HttpFunctions(Map<String, URI> urls, Duration timeout, Trust trust, Proxies proxies) {
    this.urls = new TreeMap<>(urls);
    this.timeout = timeout;
    this.client = new SharedHttpClient(trust, proxies);
  }

  @Override
  public SortedSet<String> names() {
    return new TreeSet<>(urls.keySet());
  }

  @Override
  public Result invoke(String name, byte[] event) throws InterruptedException {
    URI url = Objects.requireNonNull(urls.get(name));
    String host = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    AtomicBoolean wasSent = new AtomicBoolean();
    CompletableFuture<HttpResponse<String>> pending =
        client.send(request(url, event, wasSent), RESPONSE_BYTES_MAX);
    try {
      return result(url, host, pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException _) {
      return wasSent.get()
          ? Failed.inFunction(0, "timed out after " + timeout.toSeconds() + " s")
          : new Unavailable("cannot reach " + host + " (the connection timed out)");
    } catch (ExecutionException e) {
      return new Unavailable(
          "cannot reach " + host + " (" + SharedHttpClient.reason(e.getCause()) + ")");
    } finally {
      pending.cancel(true);
    }
  }

  private static HttpRequest request(URI url, byte[] event, AtomicBoolean wasSent) {
    HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofByteArray(event);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .header("X-Amz-Invocation-Type", "RequestResponse")
            .POST(
                HttpRequest.BodyPublishers.fromPublisher(
                    subscriber -> {
                      wasSent.set(true);
                      body.subscribe(subscriber);
                    },
                    event.length));
    if (url.getUserInfo() != null) {
      request.header("Authorization", Connections.basicAuthorization(url));
    }
    return request.build();
  }

  private static Result result(URI url, String host, HttpResponse<String> response) {
    int status = response.statusCode();
    boolean isLambda = url.getPath().endsWith("/invocations");
    // The runtime interface emulator omits the header, and sends status 502 if the runtime exits.
    Map<String, AttributeValue> error = isLambda ? error(response.body()) : Map.of();
    if (status / 100 != 2 && (status != BAD_GATEWAY || error.isEmpty())) {
      boolean hasRun = isLambda ? status == TOO_LARGE : status >= 400 && !DECLINED.contains(status);
      String reason = host + " returned HTTP " + status;
      return hasRun ? new Failed(status, reason) : new Unavailable(reason);
    }
    if (isLambda && TIMED_OUT.matcher(response.body()).find()) {
      return Failed.inFunction(status, "timed out");
    }
    // SAM, whose server is Werkzeug, reports a timeout only by an empty body. Other runners send
    // that after a success.
    if (isLambda
        && response.body().isBlank()
        && response.headers().firstValue("Server").orElse("").startsWith("Werkzeug")) {
      return Failed.inFunction(status, "timed out in SAM, or returned no value");
    }
    if (error.isEmpty() && response.headers().firstValue("X-Amz-Function-Error").isEmpty()) {
      return new Returned(response.body());
    }
    String type = Responses.text(error.get("errorType"));
    return Failed.inFunction(
        status, "failed" + (ERROR_TYPE.matcher(type).matches() ? " with " + type : ""));
  }

  /// Returns the members of an error object, or an empty map for any other body.
  private static Map<String, AttributeValue> error(String body) {
    try {
      Map<String, AttributeValue> members =
          body.contains("errorType") ? Responses.members(JsonText.parse(body)) : Map.of();
      return members.containsKey("errorType") && members.containsKey("errorMessage")
          ? members
          : Map.of();
    } catch (SyntaxException _) {
      return Map.of();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}

package dev.evenkeel.metrics;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** Sends signed reports, and keeps those that no endpoint has accepted. Not thread-safe. */
final class ReportSender {
  private static final System.Logger LOGGER = System.getLogger(EvenkeelMetrics.class.getName());
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The server's limit for one report. */
  private static final int BATCH_MAX = 1_000;

  /** Beyond this number of unsent observations, the oldest are dropped. */
  private static final int KEPT_MAX = 50_000;

  private final List<URI> endpoints;
  private final String region;
  private final String zone;
  private final AwsCredentialsProvider credentials;
  private final HttpClient http;
  private final Deque<Batch> unsent = new ArrayDeque<>();
  private int kept;
  private int current;
  private boolean isFailing;

  /** A batch keeps its ID when it is sent again, so that the server can ignore a duplicate. */
  private record Batch(UUID id, long nanos, List<Map.Entry<Observation, Long>> counts) {}

  ReportSender(
      List<URI> endpoints,
      String region,
      String zone,
      AwsCredentialsProvider credentials,
      HttpClient http) {
    this.endpoints = endpoints;
    this.region = region;
    this.zone = zone;
    this.credentials = credentials;
    this.http = http;
  }

  /** Sends the counts and any backlog, newest first. Tries each endpoint once, and never throws. */
  void send(Map<Observation, Long> counts) {
    keep(List.copyOf(counts.entrySet()));
    for (int failures = 0; !unsent.isEmpty() && failures < endpoints.size(); ) {
      try {
        post(endpoints.get(current), json(unsent.getLast()));
        kept -= unsent.removeLast().counts.size();
        isFailing = false;
      } catch (IOException | RuntimeException e) {
        if (++failures == endpoints.size() && !isFailing) {
          isFailing = true;
          LOGGER.log(
              System.Logger.Level.WARNING,
              "cannot report metrics to " + endpoints + ", will retry: " + e);
        }
        current = (current + 1) % endpoints.size();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void keep(List<Map.Entry<Observation, Long>> all) {
    for (int from = 0; from < all.size(); from += BATCH_MAX) {
      unsent.add(
          new Batch(
              UUID.randomUUID(),
              System.nanoTime(),
              all.subList(from, Math.min(all.size(), from + BATCH_MAX))));
    }
    kept += all.size();
    while (kept > KEPT_MAX) {
      kept -= unsent.removeFirst().counts.size();
    }
  }

  private String json(Batch batch) {
    long age = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - batch.nanos);
    return "{\"Id\":\""
        + batch.id
        + (zone.isEmpty() ? "" : "\",\"Zone\":\"" + zone)
        + "\",\"Observations\":["
        + batch.counts.stream()
            .map(each -> each.getKey().toJson(age, each.getValue()))
            .collect(Collectors.joining(","))
        + "]}";
  }

  private void post(URI endpoint, String body) throws IOException, InterruptedException {
    URI root = endpoint.resolve("/");
    SdkHttpRequest unsigned =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.POST)
            .uri(root)
            .putHeader("Content-Type", "application/x-amz-json-1.0")
            .putHeader("X-Amz-Target", "EvenkeelAdmin_1.ReportObservations")
            .build();
    SdkHttpRequest signed =
        AwsV4HttpSigner.create()
            .sign(signing ->
                signing
                    .identity(credentials.resolveCredentials())
                    .request(unsigned)
                    .payload(ContentStreamProvider.fromUtf8String(body))
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "dynamodb")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region))
            .request();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(root)
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(TIMEOUT)
            .POST(HttpRequest.BodyPublishers.ofString(body));
    signed.forEachHeader((name, values) -> {
      // The JDK sets this header itself.
      if (!name.equalsIgnoreCase("Host")) {
        request.header(name, values.get(0));
      }
    });
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("HTTP " + response.statusCode() + ": " + response.body());
    }
  }
}

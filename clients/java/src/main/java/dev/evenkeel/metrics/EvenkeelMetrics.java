package dev.evenkeel.metrics;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.metrics.MetricCollection;
import software.amazon.awssdk.metrics.MetricPublisher;
import software.amazon.awssdk.regions.Region;

/**
 * Reports the outcome of every call and attempt of a DynamoDB client to an Evenkeel cluster.
 *
 * <pre>{@code
 * EvenkeelMetrics metrics = EvenkeelMetrics.builder(region, endpoint).zone("a").build();
 * DynamoDbClient client = DynamoDbClient.builder().overrideConfiguration(metrics::addTo).build();
 * }</pre>
 *
 * <p>A request only increments a counter. A background thread sends the counts every five seconds,
 * so reporting never delays or fails a request. Thread-safe.
 */
public final class EvenkeelMetrics implements MetricPublisher {
  private static final long INTERVAL_SECONDS = 5;

  /** The number of distinct outcomes per interval, beyond which new ones are dropped. */
  private static final int OUTCOMES_MAX = 10_000;

  private final ConcurrentHashMap<Observation, Long> counts = new ConcurrentHashMap<>();
  private final ReportSender sender;
  private final ScheduledExecutorService executor =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "evenkeel-metrics");
        thread.setDaemon(true);
        return thread;
      });

  @SuppressWarnings("FutureReturnValueIgnored") // the sender logs its own failures
  private EvenkeelMetrics(ReportSender sender) {
    this.sender = sender;
    executor.scheduleWithFixedDelay(
        this::report, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Starts building a publisher.
   *
   * @param endpoints where to report; list several, so that reports arrive when one is unreachable
   */
  public static Builder builder(Region region, URI... endpoints) {
    if (endpoints.length == 0) {
      throw new IllegalArgumentException("at least one endpoint is required");
    }
    return new Builder(region, List.of(endpoints));
  }

  /** Adds this publisher to a client, with an interceptor that records table and error names. */
  public void addTo(ClientOverrideConfiguration.Builder configuration) {
    configuration.addMetricPublisher(this).addExecutionInterceptor(new CallDetails());
  }

  @Override
  public void publish(MetricCollection call) {
    for (Observation observation : Observation.of(call)) {
      if (counts.size() < OUTCOMES_MAX || counts.containsKey(observation)) {
        counts.merge(observation, 1L, Long::sum);
      }
    }
  }

  private void report() {
    Map<Observation, Long> taken = new HashMap<>();
    counts.keySet().forEach(each -> taken.put(each, counts.remove(each)));
    sender.send(taken);
  }

  /** Sends the remaining counts, waiting for at most five seconds. */
  @Override
  public synchronized void close() {
    if (executor.isShutdown()) {
      return;
    }
    executor.execute(this::report);
    executor.shutdown();
    try {
      executor.awaitTermination(INTERVAL_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The optional settings of a publisher. */
  public static final class Builder {
    private final Region region;
    private final List<URI> endpoints;
    private String zone = "";
    private @Nullable AwsCredentialsProvider credentials;
    private @Nullable HttpClient http;

    private Builder(Region region, List<URI> endpoints) {
      this.region = region;
      this.endpoints = endpoints;
    }

    /** Sets the application's zone, which alarms name. */
    public Builder zone(String name) {
      if (!name.matches("[\\w.-]{1,64}")) {
        throw new IllegalArgumentException("invalid zone name: " + name);
      }
      zone = name;
      return this;
    }

    /** Sets the credentials that sign reports. By default, they are found as the SDK finds them. */
    public Builder credentialsProvider(AwsCredentialsProvider provider) {
      credentials = provider;
      return this;
    }

    /** Sets the client that sends reports, for example to trust a private CA. */
    public Builder httpClient(HttpClient client) {
      http = client;
      return this;
    }

    /** Starts the background thread. */
    public EvenkeelMetrics build() {
      return new EvenkeelMetrics(
          new ReportSender(
              endpoints,
              region.id(),
              zone,
              Optional.ofNullable(credentials)
                  .orElseGet(() -> DefaultCredentialsProvider.builder().build()),
              Optional.ofNullable(http).orElseGet(HttpClient::newHttpClient)));
    }
  }
}

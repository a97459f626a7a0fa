package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.task.Lifecycle;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// An application that uses the AWS SDK for Java with its default retries and timeouts. Each round
/// writes a new item and reads it back.
///
/// A client that waits for each response sends little during an outage, and would hide it. Rounds
/// therefore start at a fixed rate, each on its own thread.
final class SdkLoad implements AutoCloseable {
  static final String TABLE = "sdk";

  /// The time between rounds beside another workload.
  private static final Duration LIGHT = Duration.ofMillis(200);

  private final Lifecycle lifecycle;
  private final DynamoDbClient client;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService rounds = Executors.newCachedThreadPool();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicLong slowestNanos = new AtomicLong();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> bugs = new ConcurrentLinkedQueue<>();

  /// What the application saw.
  ///
  /// @param errors the calls that failed after the SDK's retries
  record Result(long calls, long retries, List<String> errors, Duration slowest) {
    @Override
    public String toString() {
      return "%d of %d calls failed; %d retries; the slowest call took %d ms"
          .formatted(errors.size(), calls, retries, slowest.toMillis());
    }
  }

  private SdkLoad(DynamoDbClientBuilder builder, Duration period, Lifecycle lifecycle) {
    this.lifecycle = lifecycle;
    ExecutionInterceptor counter =
        new ExecutionInterceptor() {
          @Override
          public void beforeTransmission(
              Context.BeforeTransmission context, ExecutionAttributes attributes) {
            attempts.incrementAndGet();
          }
        };
    client = builder.overrideConfiguration(it -> it.addExecutionInterceptor(counter)).build();
    var _ =
        timer.scheduleAtFixedRate(
            () -> rounds.execute(this::writeAndRead), 0, period.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Starts the application on an existing [#TABLE].
  ///
  /// @param period the time between the starts of two rounds
  static SdkLoad start(DynamoDbClientBuilder client, Duration period) {
    return new SdkLoad(client, period, new Lifecycle());
  }

  /// Creates the table, and starts the application behind a [LoadBalancer] for all nodes and
  /// routers of a running cluster.
  static SdkLoad startBehindLoadBalancer(RegionProcesses region, Path directory) throws Exception {
    try (Connection connection = region.connect(0)) {
      Table.create(connection, TABLE, "");
    }
    Lifecycle lifecycle = new Lifecycle();
    LoadBalancer balancer =
        lifecycle.add(
            LoadBalancer.startWithoutTls(
                directory.resolve("balancer"),
                ProcessNetwork.LOCAL,
                IntStream.of(region.ports()).mapToObj(port -> "127.0.0.1:" + port).toList()));
    return new SdkLoad(
        DynamoDbClient.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + balancer.port()))
            .region(Region.of("local"))
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret"))),
        LIGHT,
        lifecycle);
  }

  private void writeAndRead() {
    AttributeValue name = AttributeValue.fromS(UUID.randomUUID().toString());
    Map<String, AttributeValue> item = Map.of("owner", name, "name", name);
    try {
      if (call(() -> client.putItem(put -> put.tableName(TABLE).item(item))) != null) {
        var read =
            call(() -> client.getItem(get -> get.tableName(TABLE).key(item).consistentRead(true)));
        if (read != null) {
          assertThat(read.item()).as("an acknowledged item").isEqualTo(item);
        }
      }
    } catch (RuntimeException | AssertionError e) {
      bugs.add(e);
    }
  }

  /// Returns null if the call fails.
  private <T> @Nullable T call(Supplier<T> request) {
    calls.incrementAndGet();
    long start = System.nanoTime();
    try {
      return request.get();
    } catch (SdkException e) {
      errors.add(e.toString());
      return null;
    } finally {
      slowestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    }
  }

  /// Waits for the rounds that have started. Fails if a read has missed an acknowledged write.
  Result stop() {
    timer.close();
    rounds.close();
    assertThat(bugs).isEmpty();
    assertThat(calls.get()).as("SDK calls").isPositive();
    return new Result(
        calls.get(),
        attempts.get() - calls.get(),
        List.copyOf(errors),
        Duration.ofNanos(slowestNanos.get()));
  }

  /// Stops the application, and fails if any of its calls has failed.
  void stopWithoutErrors() {
    Result result = stop();
    System.out.println("chaos: the Java SDK through HAProxy: " + result);
    assertThat(result.errors()).as("errors of the Java SDK through HAProxy").isEmpty();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    rounds.shutdownNow();
    client.close();
    lifecycle.close();
  }
}

import com.amazonaws.services.dynamodbv2.streamsadapter.AmazonDynamoDBStreamsAdapterClient;
import com.amazonaws.services.dynamodbv2.streamsadapter.StreamsSchedulerFactory;
import com.amazonaws.services.dynamodbv2.streamsadapter.adapter.DynamoDBStreamsClientRecord;
import com.amazonaws.services.dynamodbv2.streamsadapter.model.DynamoDBStreamsProcessRecordsInput;
import com.amazonaws.services.dynamodbv2.streamsadapter.polling.DynamoDBStreamsPollingConfig;
import com.amazonaws.services.dynamodbv2.streamsadapter.processor.DynamoDBStreamsShardRecordProcessor;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.exceptions.InvalidStateException;
import software.amazon.kinesis.exceptions.ShutdownException;
import software.amazon.kinesis.leases.LeaseManagementConfig;
import software.amazon.kinesis.lifecycle.events.InitializationInput;
import software.amazon.kinesis.lifecycle.events.LeaseLostInput;
import software.amazon.kinesis.lifecycle.events.ShardEndedInput;
import software.amazon.kinesis.lifecycle.events.ShutdownRequestedInput;
import software.amazon.kinesis.metrics.NullMetricsFactory;
import software.amazon.kinesis.processor.RecordProcessorCheckpointer;
import software.amazon.kinesis.worker.metric.OperatingRange;
import software.amazon.kinesis.worker.metric.WorkerMetric;
import software.amazon.kinesis.worker.metric.WorkerMetricType;

/** A Kinesis Client Library (KCL) worker that consumes a table's stream from the beginning. */
final class Worker implements AutoCloseable {
  /** How long a worker can go without renewing its leases before they are reassigned. */
  private static final long FAIL_OVER_MILLIS = 3_000;

  private static final long LOOK_MILLIS = 200;
  private static final long STOP_SECONDS = 120;

  private final DynamoDbAsyncClient tables;
  private final DynamoDbStreamsClient streams;
  private final CloudWatchAsyncClient metrics;
  private final Scheduler scheduler;
  private final Thread thread;

  /** Callbacks for the worker's stream events. They run on a KCL thread. */
  interface Follower {
    void records(String shard, List<Record> records);

    default void ended(String shard) {}
  }

  Worker(URI endpoint, String application, String streamArn, String name, Follower follower) {
    Region region = Region.of(System.getenv("AWS_REGION"));
    DefaultCredentialsProvider credentials = DefaultCredentialsProvider.builder().build();
    tables =
        DynamoDbAsyncClient.builder()
            .endpointOverride(endpoint)
            .region(region)
            .credentialsProvider(credentials)
            .build();
    streams =
        DynamoDbStreamsClient.builder()
            .endpointOverride(endpoint)
            .region(region)
            .credentialsProvider(credentials)
            .build();
    // The KCL requires a CloudWatch client but never calls it when metrics are disabled.
    metrics =
        CloudWatchAsyncClient.builder()
            .endpointOverride(URI.create("http://127.0.0.1:9"))
            .region(region)
            .credentialsProvider(credentials)
            .build();
    scheduler = scheduler(region, application, streamArn, name, follower);
    thread = new Thread(scheduler, name);
    thread.setDaemon(true);
    thread.start();
  }

  private Scheduler scheduler(
      Region region, String application, String streamArn, String name, Follower follower) {
    AmazonDynamoDBStreamsAdapterClient adapter =
        new AmazonDynamoDBStreamsAdapterClient(streams, region);
    ConfigsBuilder configs =
        new ConfigsBuilder(
            StreamsSchedulerFactory.createSingleStreamTracker(
                streamArn,
                InitialPositionInStreamExtended.newInitialPosition(
                    InitialPositionInStream.TRIM_HORIZON)),
            application,
            adapter,
            tables,
            metrics,
            name,
            () -> new Processor(follower));
    LeaseManagementConfig leases = configs.leaseManagementConfig();
    leases.failoverTimeMillis(FAIL_OVER_MILLIS);
    leases
        .workerUtilizationAwareAssignmentConfig()
        .workerMetricList(List.of(new Idle()))
        .workerMetricsReporterFreqInMillis(TimeUnit.SECONDS.toMillis(1));
    DynamoDBStreamsPollingConfig polling =
        new DynamoDBStreamsPollingConfig(adapter).idleTimeBetweenReadsInMillis(LOOK_MILLIS);
    return StreamsSchedulerFactory.createScheduler(
        configs.checkpointConfig(),
        configs.coordinatorConfig().shardConsumerDispatchPollIntervalMillis(LOOK_MILLIS),
        leases,
        configs.lifecycleConfig(),
        configs.metricsConfig().metricsFactory(new NullMetricsFactory()),
        configs.processorConfig(),
        configs.retrievalConfig().retrievalSpecificConfig(polling),
        adapter);
  }

  /** Shuts down gracefully and checkpoints the processed records. */
  @Override
  public void close() throws Exception {
    if (!scheduler.startGracefulShutdown().get(STOP_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the worker does not stop in order");
    }
    thread.join(TimeUnit.SECONDS.toMillis(STOP_SECONDS));
    tables.close();
    streams.close();
    metrics.close();
  }

  /** Processes one shard and checkpoints after each batch. */
  private static final class Processor implements DynamoDBStreamsShardRecordProcessor {
    private final Follower follower;
    private String shard = "";

    Processor(Follower follower) {
      this.follower = follower;
    }

    @Override
    public void initialize(InitializationInput input) {
      shard = input.shardId();
    }

    @Override
    public void processRecords(DynamoDBStreamsProcessRecordsInput input) {
      List<Record> records =
          input.records().stream().map(DynamoDBStreamsClientRecord::getRecord).toList();
      if (!records.isEmpty()) {
        follower.records(shard, records);
        checkpoint(input.checkpointer());
      }
    }

    @Override
    public void leaseLost(LeaseLostInput input) {}

    @Override
    public void shardEnded(ShardEndedInput input) {
      follower.ended(shard);
      checkpoint(input.checkpointer());
    }

    @Override
    public void shutdownRequested(ShutdownRequestedInput input) {
      checkpoint(input.checkpointer());
    }

    private static void checkpoint(RecordProcessorCheckpointer checkpointer) {
      try {
        checkpointer.checkpoint();
      } catch (InvalidStateException e) {
        throw new IllegalStateException(e);
      } catch (ShutdownException e) {
        // Another worker now holds the lease and resumes from the last checkpoint.
        System.err.println("not checkpointed: " + e.getMessage());
      }
    }
  }

  /** Reports this machine as idle without querying a cloud metadata service. */
  private static final class Idle implements WorkerMetric {
    @Override
    public String getShortName() {
      return WorkerMetricType.CPU.getShortName();
    }

    @Override
    public WorkerMetricValue capture() {
      return WorkerMetricValue.builder().value(1.0).build();
    }

    @Override
    public OperatingRange getOperatingRange() {
      return OperatingRange.builder().maxUtilization(100).build();
    }

    @Override
    public WorkerMetricType getWorkerMetricType() {
      return WorkerMetricType.CPU;
    }
  }
}

package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A continuously written table whose stream is read by a succession of consumers.
final class FollowedVersions implements AutoCloseable {
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(60);
  private static final Duration FOLLOW_LIMIT = Duration.ofMinutes(4);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int PROGRESS = 50;

  private final Path directory;
  private final int port;
  private final String streamArn;
  private final Versions versions;
  private final Thread writer;
  private final List<StreamConsumer.Line> earlier = new ArrayList<>();
  private StreamConsumer consumer;

  /// @param directory the directory for the consumers' output
  /// @param ports the nodes' HTTP ports; the consumers use the first
  FollowedVersions(Path directory, int[] ports, String streamArn) throws IOException {
    this.directory = directory;
    this.port = ports[0];
    this.streamArn = streamArn;
    this.versions = new Versions(ports);
    this.consumer = StreamConsumer.start(directory, port, streamArn, "ann");
    this.writer = Thread.ofPlatform().name("versions").start(versions);
  }

  /// Kills the consumer and starts another, which resumes from the last checkpoint.
  void replaceConsumer(String name) throws IOException {
    consumer.close();
    earlier.addAll(consumer.lines());
    consumer = StreamConsumer.start(directory, port, streamArn, name);
  }

  /// Waits until more items have been written and the consumer has received all of them.
  void awaitProgress() throws Exception {
    long before = versions.written();
    Await.until(WRITE_LIMIT, "writes", () -> versions.written() > before + PROGRESS);
    awaitAll();
  }

  private void awaitAll() throws Exception {
    long written = versions.written();
    try {
      Await.until(
          FOLLOW_LIMIT,
          "all that was written",
          () -> {
            if (!consumer.isAlive()) {
              throw new AssertionError("the consumer ended");
            }
            Await.sleep(POLL_INTERVAL);
            return Versions.hasAll(lines(), written);
          });
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; the consumer says …" + consumer.errors(), e);
    }
  }

  /// Stops the writer and the consumer gracefully, and verifies the received records.
  void finish() throws Exception {
    versions.stop();
    writer.join();
    awaitAll();
    consumer.stop();
    int duplicates = versions.verify(lines());
    System.out.printf(
        "%d changes followed, %d records, %d of them again%n",
        versions.written(), lines().size(), duplicates);
  }

  private List<StreamConsumer.Line> lines() {
    List<StreamConsumer.Line> lines = new ArrayList<>(earlier);
    lines.addAll(consumer.lines());
    return lines;
  }

  @Override
  public void close() {
    versions.stop();
    consumer.close();
  }
}

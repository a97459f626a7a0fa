package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/// Puts records into a Kinesis data stream, until each is accepted or is too large, or the worker
/// stops. Used by one thread.
///
/// A call can fail for some of its records. Only those are sent again, so as on AWS, the changes of
/// an item can arrive out of order. The service assigns records to shards by their partition keys,
/// so resharding needs nothing here.
///
/// Source:
/// [PutRecords](https://docs.aws.amazon.com/kinesis/latest/APIReference/API_PutRecords.html)
final class KinesisSender {
  private static final System.Logger LOGGER = System.getLogger(KinesisSender.class.getName());

  /// The default limit of a record. A stream can be configured to accept larger ones.
  private static final int RECORD_BYTES_USUAL = 1 << 20;

  private static final int RECORD_BYTES_MAX = 10 << 20;

  /// Services limit a call to 5 MiB or more. Some count the Base64 text, which is a third longer.
  private static final int CALL_BYTES_MAX = 3 << 20;

  /// The length of a partition key, which counts towards the limits.
  private static final int KEY_BYTES = 2 * Integer.BYTES;

  private static final Set<String> TOO_LARGE =
      Set.of("ValidationException", "InvalidArgumentException", "HTTP 413");
  private static final Backoff AFTER_FAILURES = Backoff.ofMillis(100, 5_000);

  private final TriggerContext context;
  private final Trigger trigger;
  private final ShardWorker worker;
  private final Lane lane;
  private final Semaphore calls;
  private final RemoteResource stream;

  /// The number of consecutive calls in which no record was accepted.
  private int failures;

  /// @param calls limits the concurrent calls for the data stream
  KinesisSender(
      TriggerContext context, Trigger trigger, ShardWorker worker, Lane lane, Semaphore calls) {
    this.lane = lane;
    this.context = context;
    this.trigger = trigger;
    this.worker = worker;
    this.calls = calls;
    this.stream = RemoteResource.stream(context.options(), trigger.function());
  }

  void deliver() throws InterruptedException {
    List<Event> pending = new ArrayList<>(lane.events());
    while (!pending.isEmpty() && !worker.isStopped()) {
      if (size(pending.getFirst()) > RECORD_BYTES_MAX) {
        skip(pending.getFirst());
      } else {
        attempt(nextBatch(pending));
      }
      pending.removeIf(event -> event.isDone);
    }
  }

  private static int size(Event event) {
    return event.bytes + KEY_BYTES;
  }

  /// A record that the service rejects for its size fails the whole call, so a large one goes
  /// alone.
  private static List<Event> nextBatch(List<Event> pending) {
    int count = 0;
    long bytes = 0;
    for (Event event : pending) {
      bytes += size(event);
      if (size(event) > RECORD_BYTES_USUAL || bytes > CALL_BYTES_MAX) {
        break;
      }
      count++;
    }
    return pending.subList(0, Math.max(1, count));
  }

  private void attempt(List<Event> batch) throws InterruptedException {
    if (!lane.load(batch)) {
      return;
    }
    try {
      put(batch);
    } catch (IOException e) {
      if (size(batch.getFirst()) > RECORD_BYTES_USUAL
          && e instanceof RemoteResource.RejectedException rejection
          && TOO_LARGE.contains(rejection.type)) {
        skip(batch.getFirst());
        return;
      }
      context.meters().unavailableCalls.increment();
      worker.report(
          outcomes -> outcomes.failed(String.valueOf(e.getMessage()), context.nowMillis()));
      lane.pause(AFTER_FAILURES.delay(failures++));
    }
  }

  /// Marks the records that the service accepts.
  ///
  /// @throws IOException if it has not accepted all
  private void put(List<Event> batch) throws IOException, InterruptedException {
    Map<?, ?> response;
    calls.acquire();
    try {
      if (!worker.mayCall()) {
        return;
      }
      response = stream.call("PutRecords", request(batch));
    } finally {
      calls.release();
    }
    if (!(response.get("Records") instanceof List<?> results) || results.size() != batch.size()) {
      throw new IOException("the response to PutRecords does not list its records");
    }
    int accepted = 0;
    String error = "";
    for (int i = 0; i < batch.size(); i++) {
      Map<?, ?> result = results.get(i) instanceof Map<?, ?> members ? members : Map.of();
      if (result.get("SequenceNumber") instanceof String && result.get("ErrorCode") == null) {
        batch.get(i).isDone = true;
        accepted++;
      } else {
        error = RemoteResource.errorType(result.get("ErrorCode"), "an unknown error");
      }
    }
    if (accepted > 0) {
      failures = 0;
      context.meters().delivered.add(accepted);
      worker.report(outcomes -> outcomes.succeeded(context.nowMillis()));
    }
    if (accepted < batch.size()) {
      throw new IOException("a record failed with " + error);
    }
    lane.onSuccess();
    context.meters().succeededCalls.increment();
  }

  /// Builds the body at its exact size, because the worker has reserved memory for little more.
  private byte[] request(List<Event> batch) {
    byte[] start = ("{\"StreamName\":\"" + stream.arn().name() + "\",\"Records\":").getBytes(UTF_8);
    int bytes = start.length + 2;
    for (Event event : batch) {
      bytes += 1 + recordStart(event).length + 4 * Math.ceilDiv(event.json().length, 3) + 2;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes).put(start);
    for (Event event : batch) {
      out.put((byte) (out.position() == start.length ? '[' : ',')).put(recordStart(event));
      out.put(Base64.getEncoder().encode(event.json())).put((byte) '"').put((byte) '}');
    }
    return out.put((byte) ']').put((byte) '}').array();
  }

  private static byte[] recordStart(Event event) {
    return ("{\"PartitionKey\":\"" + HexFormat.of().toHexDigits(event.itemHash) + "\",\"Data\":\"")
        .getBytes(UTF_8);
  }

  /// DynamoDB also skips a change whose JSON is too large for the stream, and counts it.
  private void skip(Event event) {
    String reason =
        "skipped a change of "
            + Instant.ofEpochMilli(event.commitMillis)
            + ", because its "
            + size(event)
            + " bytes are too many for "
            + stream.arn().name();
    LOGGER.log(System.Logger.Level.WARNING, trigger.name() + ": " + reason);
    // A checkpoint that has passed the record must also show its loss.
    worker.report(
        outcomes -> outcomes.plusDiscarded(1).recovered().lost(reason, context.nowMillis()));
    event.isDone = true;
    context.meters().discarded.increment();
  }
}

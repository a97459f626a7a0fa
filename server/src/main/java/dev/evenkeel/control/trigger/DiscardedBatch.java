package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Records that a trigger gives up, in the form that Lambda sends to an on-failure destination.
///
/// @param condition `RetryAttemptsExhausted` or `RecordAgeExceeded`
/// @param calls how often the function has failed on these records
/// @param status the HTTP status of the last such call, or 0
record DiscardedBatch(String shardId, List<Event> events, String condition, int calls, int status) {
  /// Hands the batch to the trigger's failure destination, if it has one. Blocks.
  void store(TriggerContext context, Trigger trigger) throws IOException, InterruptedException {
    Instant now = Instant.ofEpochMilli(context.nowMillis());
    String range = events.getFirst().sequenceNumber + events.getLast().sequenceNumber;
    String id = UUID.nameUUIDFromBytes((shardId + range).getBytes(UTF_8)).toString();
    JsonOut report = json(id, now, context.functionArn(trigger), trigger.streamArn());
    @Nullable String queue = trigger.delivery().failureQueue();
    if (queue != null) {
      send(RemoteResource.queue(context.options(), queue), report.toText());
    }
    @Nullable String name = trigger.delivery().failureBucket();
    if (name == null) {
      return;
    }
    @Nullable Bucket bucket = context.buckets().find(name);
    if (bucket == null) {
      throw new IOException("bucket " + name + " is not in the --buckets of this node");
    }
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", "").replace(':', '.');
    String day = time.substring(0, time.indexOf('T')).replace('-', '/');
    String key = String.join("/", "aws/lambda", trigger.uuid(), shardId, day, time);
    bucket.put(
        key + "-" + id,
        report.string("payload", new String(Event.payload(events), UTF_8)).toLine());
  }

  /// The queue's URL only names it in the second request, which also goes to the configured
  /// endpoint.
  private static void send(RemoteResource queue, String message)
      throws IOException, InterruptedException {
    JsonOut lookup = JsonOut.start().string("QueueName", queue.arn().name());
    if (!(queue.call("GetQueueUrl", lookup).get("QueueUrl") instanceof String url)) {
      throw new IOException("the response to GetQueueUrl has no QueueUrl");
    }
    JsonOut request = JsonOut.start().string("QueueUrl", url).string("MessageBody", message);
    if (!(queue.call("SendMessage", request).get("MessageId") instanceof String)) {
      throw new IOException("the response to SendMessage has no MessageId");
    }
  }

  /// Returns the members without the records, which only a bucket receives.
  private JsonOut json(String id, Instant now, String functionArn, String streamArn) {
    JsonOut out = JsonOut.start().object("requestContext");
    out.string("requestId", id)
        .string("functionArn", functionArn)
        .string("condition", condition)
        .number("approximateInvokeCount", calls)
        .end();
    if (calls > 0) {
      out.object("responseContext")
          .number("statusCode", status)
          .string("executedVersion", "$LATEST")
          .string("functionError", "Unhandled")
          .end();
    }
    out.string("version", "1.0").string("timestamp", now.toString());
    out.object("DDBStreamBatchInfo")
        .string("shardId", shardId)
        .string("startSequenceNumber", events.getFirst().sequenceNumber)
        .string("endSequenceNumber", events.getLast().sequenceNumber)
        .string("approximateArrivalOfFirstRecord", arrival(events.getFirst()))
        .string("approximateArrivalOfLastRecord", arrival(events.getLast()))
        .number("batchSize", events.size())
        .string("streamArn", streamArn)
        .end();
    return out;
  }

  private static String arrival(Event event) {
    return Instant.ofEpochSecond(event.commitMillis / 1_000).toString();
  }
}

package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.platform.task.JobMeters;
import java.io.IOException;

/// Encodes the [JobMessage] family. A body holds the record's components in order, and whatever
/// follows them is ignored.
final class JobMessageCodec {
  static final int GET_READINGS = 92;
  static final int READINGS = 93;

  private static final int READINGS_MAX = 1 << 20;

  private JobMessageCodec() {}

  static void encode(JobMessage message, MessageOutput out) {
    WireWriter body = new WireWriter(64);
    if (message instanceof JobMessage.Readings(var readings)) {
      body.list(
          readings,
          each ->
              body.text(each.job())
                  .int64(each.doneBytes())
                  .int64(each.totalBytes())
                  .int64(each.sinceMillis()));
    }
    MessageFields.kind(
        message instanceof JobMessage.Readings ? READINGS : GET_READINGS, body.finish(), out);
  }

  static JobMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return kind == GET_READINGS
        ? new JobMessage.GetReadings()
        : new JobMessage.Readings(
            in.list(
                READINGS_MAX,
                () -> new JobMeters.Reading(in.text(), in.int64(), in.int64(), in.int64())));
  }
}

package dev.evenkeel.replication.replica;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.formats.Decoded;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/// Decodes the payloads of log records for the golden files.
public final class LogRecordSamples {
  private static final long GROUP = 7;

  private LogRecordSamples() {}

  public static Decoded record(byte kind, byte[] payload) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(payload);
    LogRecords.ChildStart child = LogRecords.childStart(GROUP, kind, in);
    if (child != null) {
      return decoded(child, kind, payload, () -> LogRecords.firstOfChild(child));
    }
    Partition partition = LogRecords.partition(GROUP, kind, in);
    AcceptorRecord record = LogRecords.decode(in);
    return record instanceof AcceptorRecord.Based base
        ? decoded(List.of(partition, base), kind, payload, () -> LogRecords.first(partition, base))
        : decoded(record, kind, payload, () -> LogRecords.encode(record, 0));
  }

  private static Decoded decoded(
      Object value, byte kind, byte[] payload, Supplier<LogRecords.Encoded> encoder) {
    return new Decoded(value)
        .mark("log record kind " + kind)
        .writes(new byte[] {kind}, () -> new byte[] {encoder.get().kind()})
        .writes(payload, () -> encoder.get().payload());
  }
}

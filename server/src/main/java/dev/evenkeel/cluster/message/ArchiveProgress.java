package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Notifies every process of how far a node has archived the groups that it leads. The node sends
/// it after each upload. It is a family of its own, because routers handle it too.
///
/// @param intervalMillis the node's time between two uploads
/// @param micros a time in µs since the epoch
/// @param complete the groups of which the archive has every commit up to that time
/// @param broken the groups that a restore would skip, until their next snapshot is archived
public record ArchiveProgress(
    String timeline, long intervalMillis, long micros, List<Long> complete, List<Long> broken)
    implements NodeMessage {
  static final int KIND = 115;

  private static final int BYTES_TYPICAL = 256;

  void encode(MessageOutput out) {
    WireWriter body =
        new WireWriter(BYTES_TYPICAL).text(timeline).int64(intervalMillis).int64(micros);
    for (List<Long> groups : List.of(complete, broken)) {
      body.varint(groups.size());
      groups.forEach(body::int64);
    }
    MessageFields.kind(KIND, body.finish(), out);
  }

  static ArchiveProgress decode(MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return new ArchiveProgress(in.text(), in.int64(), in.int64(), groups(in), groups(in));
  }

  private static List<Long> groups(WireReader in) throws IOException {
    List<Long> groups = new ArrayList<>();
    for (int i = in.count(); i > 0; i--) {
      groups.add(in.int64());
    }
    return groups;
  }
}

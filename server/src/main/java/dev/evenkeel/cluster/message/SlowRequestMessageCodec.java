package dev.evenkeel.cluster.message;

import dev.evenkeel.cluster.message.SlowRequestMessage.CauseCount;
import dev.evenkeel.cluster.message.SlowRequestMessage.Find;
import dev.evenkeel.cluster.message.SlowRequestMessage.Found;
import dev.evenkeel.cluster.message.SlowRequestMessage.Listed;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.io.IOException;

/// Encodes the [SlowRequestMessage] family. A body holds the record's components in order, and
/// whatever follows them is ignored.
final class SlowRequestMessageCodec {
  static final int FIND = 90;
  static final int FOUND = 91;

  private SlowRequestMessageCodec() {}

  static void encode(SlowRequestMessage message, MessageOutput out) {
    WireWriter body = new WireWriter(64);
    switch (message) {
      case Find(var id, var table, long seconds, int limit, boolean regionWide) ->
          body.text(id).text(table).int64(seconds).varint(limit).bool(regionWide);
      case Found(var requests, var causes, var missing, long sinceMillis) -> {
        body.list(requests, each -> body.int64(each.millis()).text(each.json()))
            .list(
                causes,
                each ->
                    body.text(each.cause())
                        .varint(each.node())
                        .int64(each.requests())
                        .int64(each.longestNanos())
                        .text(each.message()))
            .list(missing, body::varint);
        if (sinceMillis != 0) {
          body.int64(sinceMillis);
        }
      }
    }
    MessageFields.kind(message instanceof Find ? FIND : FOUND, body.finish(), out);
  }

  static SlowRequestMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    int max = NodeIdentity.NODES_MAX;
    return kind == FIND
        ? new Find(in.text(), in.text(), in.int64(), in.varint(), in.bool())
        : new Found(
            in.list(max, () -> new Listed(in.int64(), in.text())),
            in.list(
                max,
                () -> new CauseCount(in.text(), in.varint(), in.int64(), in.int64(), in.text())),
            in.list(max, in::varint),
            in.hasMore() ? in.int64() : 0);
  }
}

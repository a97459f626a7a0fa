package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes the [SettingsMessage] family. A body holds the record's components in order, and
/// whatever follows them is ignored.
final class SettingsMessageCodec {
  static final int GET_VALUES = 124;
  static final int VALUES = 125;

  private static final int VALUES_MAX = 1 << 20;

  private SettingsMessageCodec() {}

  static void encode(SettingsMessage message, MessageOutput out) {
    WireWriter body = new WireWriter(64);
    int kind =
        switch (message) {
          case SettingsMessage.GetValues(boolean includesPeers) -> {
            body.bool(includesPeers);
            yield GET_VALUES;
          }
          case SettingsMessage.Values(var values) -> {
            body.list(
                values,
                each ->
                    body.int64(each.node())
                        .text(each.name())
                        .text(each.text())
                        .text(each.source())
                        .text(each.digest()));
            yield VALUES;
          }
        };
    MessageFields.kind(kind, body.finish(), out);
  }

  static SettingsMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return kind == GET_VALUES
        ? new SettingsMessage.GetValues(in.bool())
        : new SettingsMessage.Values(
            in.list(
                VALUES_MAX,
                () ->
                    new SettingsMessage.Value(
                        (int) in.int64(), in.text(), in.text(), in.text(), in.text())));
  }
}

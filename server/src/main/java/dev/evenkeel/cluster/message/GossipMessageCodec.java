package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.kind;

import dev.evenkeel.cluster.message.GossipMessage.Keys;
import dev.evenkeel.cluster.message.GossipMessage.Nodes;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes the [GossipMessage] family. The package documentation describes the format.
final class GossipMessageCodec {
  static final int NODES = 24;
  static final int KEYS = 25;

  private GossipMessageCodec() {}

  static void encode(GossipMessage message, MessageOutput out) {
    switch (message) {
      case Nodes(var roster) -> kind(NODES, roster.toString(), out);
      case Keys(var ring) -> kind(KEYS, ring, out);
    }
  }

  static GossipMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = MessageFields.of(in);
    return switch (kind) {
      case NODES -> new Nodes(fields.parseText(Roster::parse));
      case KEYS -> new Keys(fields.text);
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}

package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;

import dev.evenkeel.cluster.message.UpgradeMessage.GetVersions;
import dev.evenkeel.cluster.message.UpgradeMessage.Peer;
import dev.evenkeel.cluster.message.UpgradeMessage.Versions;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Encodes the [UpgradeMessage] family. The package documentation describes the format.
final class UpgradeMessageCodec {
  static final int GET_VERSIONS = 47;
  static final int VERSIONS = 48;

  private static final int PEER = 41;

  private UpgradeMessageCodec() {}

  static void encode(UpgradeMessage message, MessageOutput out) {
    switch (message) {
      case GetVersions() -> out.varint(KIND, GET_VERSIONS);
      case Versions(int required, var peers) -> {
        out.varint(KIND, VERSIONS);
        out.varint(NUMBER, required);
        for (Peer peer : peers) {
          int start = out.begin(PEER);
          out.fixed64(MessageFields.NODE, peer.node());
          out.text(MessageFields.TEXT, peer.zone());
          out.varint(NUMBER, peer.versionMax());
          out.end(start);
        }
      }
    }
  }

  static UpgradeMessage decode(int kind, MessageInput in) throws IOException {
    return switch (kind) {
      case GET_VERSIONS -> new GetVersions();
      case VERSIONS -> versions(in);
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static Versions versions(MessageInput in) throws IOException {
    int required = 0;
    List<Peer> peers = new ArrayList<>();
    while (in.next()) {
      if (in.field() == NUMBER) {
        required = in.count();
      } else if (in.field() == PEER) {
        MessageFields peer = MessageFields.of(in.message());
        peers.add(new Peer((int) peer.node, peer.text, (int) peer.number));
      }
    }
    return new Versions(required, peers);
  }
}

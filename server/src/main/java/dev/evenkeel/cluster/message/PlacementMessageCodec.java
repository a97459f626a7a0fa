package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.FLAG;
import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.LEADERLESS;
import static dev.evenkeel.cluster.message.MessageFields.NODE;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;
import static dev.evenkeel.cluster.message.MessageFields.ROUND;
import static dev.evenkeel.cluster.message.MessageFields.TARGET;
import static dev.evenkeel.cluster.message.MessageFields.TEXT;
import static dev.evenkeel.cluster.message.MessageFields.kind;
import static dev.evenkeel.cluster.message.MessageFields.writeConfiguration;
import static dev.evenkeel.cluster.message.MessageFields.writePartition;

import dev.evenkeel.cluster.message.PlacementMessage.Confirmed;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.message.PlacementMessage.Drop;
import dev.evenkeel.cluster.message.PlacementMessage.HasReplica;
import dev.evenkeel.cluster.message.PlacementMessage.MayRemoveReplica;
import dev.evenkeel.cluster.message.PlacementMessage.Move;
import dev.evenkeel.cluster.message.PlacementMessage.NoSuchReplica;
import dev.evenkeel.cluster.message.PlacementMessage.NotMember;
import dev.evenkeel.cluster.message.PlacementMessage.Open;
import dev.evenkeel.cluster.message.PlacementMessage.Preload;
import dev.evenkeel.cluster.message.PlacementMessage.Preloaded;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes the [PlacementMessage] family. The package documentation describes the format.
final class PlacementMessageCodec {
  static final int NO_SUCH_REPLICA = 5;
  static final int NOT_MEMBER = 6;
  static final int OPEN = 13;
  static final int DROP = 14;
  static final int HAS_REPLICA = 15;
  static final int RESULT = 16;
  static final int MAY_REMOVE_REPLICA = 21;
  static final int MOVE = 26;
  static final int PRELOAD = 39;
  static final int PRELOADED = 40;

  private PlacementMessageCodec() {}

  static void encode(PlacementMessage message, MessageOutput out) {
    switch (message) {
      case Open open -> encode(open, out);
      case Drop(long group) -> kind(DROP, group, out);
      case HasReplica(long group) -> kind(HAS_REPLICA, group, out);
      case MayRemoveReplica(long group) -> kind(MAY_REMOVE_REPLICA, group, out);
      case Preload(long group) -> kind(PRELOAD, group, out);
      case Preloaded preloaded -> encode(preloaded, out);
      case Move(long group, long generation, long from, long to) -> {
        kind(MOVE, group, out);
        out.varint(NUMBER, generation);
        out.fixed64(NODE, from);
        out.fixed64(TARGET, to);
      }
      case NoSuchReplica(long group) -> kind(NO_SUCH_REPLICA, group, out);
      case NotMember(long group, var configuration) -> {
        kind(NOT_MEMBER, group, out);
        writeConfiguration(configuration, out);
      }
      case Confirmed() -> kind(RESULT, "", out);
      case Declined(var reason) -> kind(RESULT, reason, out);
    }
  }

  private static void encode(Open open, MessageOutput out) {
    kind(OPEN, open.group(), out);
    writeConfiguration(open.configuration(), out);
    out.varint(NUMBER, open.slot());
    out.flag(FLAG, open.joins());
    out.varint(ROUND, open.promised().round());
    out.fixed64(NODE, open.promised().node());
    if (open.leaderless()) {
      out.flag(LEADERLESS, true);
    }
    writePartition(open.partition(), out);
  }

  private static void encode(Preloaded preloaded, MessageOutput out) {
    out.varint(KIND, PRELOADED);
    out.varint(NUMBER, preloaded.bytes());
    out.flag(FLAG, preloaded.isDurable());
    out.text(TEXT, preloaded.problem());
  }

  static PlacementMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = MessageFields.of(in);
    return switch (kind) {
      case OPEN ->
          new Open(
              fields.partition(),
              fields.number,
              fields.flag,
              fields.configuration(),
              new Ballot(fields.round, fields.node),
              fields.leaderless);
      case DROP -> new Drop(fields.group);
      case HAS_REPLICA -> new HasReplica(fields.group);
      case MAY_REMOVE_REPLICA -> new MayRemoveReplica(fields.group);
      case PRELOAD -> new Preload(fields.group);
      case PRELOADED -> new Preloaded(fields.number, fields.flag, fields.text);
      case MOVE -> new Move(fields.group, fields.number, fields.node, fields.target);
      case NO_SUCH_REPLICA -> new NoSuchReplica(fields.group);
      case NOT_MEMBER -> new NotMember(fields.group, fields.configuration());
      case RESULT -> fields.text.isEmpty() ? Result.CONFIRMED : new Declined(fields.text);
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}

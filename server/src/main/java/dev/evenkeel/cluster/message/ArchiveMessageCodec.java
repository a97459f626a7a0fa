package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes the [ArchiveMessage] family. The package documentation describes the format.
final class ArchiveMessageCodec {
  static final int GET_POSITIONS = 49;
  static final int POSITIONS = 50;
  static final int REPAIR = 51;
  static final int HOLDS_ENTRY = 72;
  static final int FIND_PROBE = 110;
  static final int PROBE_RESULT = 111;

  private static final int BYTES_TYPICAL = 256;
  private static final List<ArchiveMessage.Standing> STANDINGS =
      List.of(ArchiveMessage.Standing.values());

  private ArchiveMessageCodec() {}

  static void encode(ArchiveMessage message, MessageOutput out) {
    WireWriter body = new WireWriter(BYTES_TYPICAL);
    int kind =
        switch (message) {
          case ArchiveMessage.GetPositions(var timeline, var groups) -> {
            body.text(timeline).varint(groups.size());
            groups.forEach(body::int64);
            yield GET_POSITIONS;
          }
          case ArchiveMessage.Positions(var byGroup) -> {
            body.varint(byGroup.size());
            byGroup.forEach((group, position) -> write(position, body.int64(group)));
            yield POSITIONS;
          }
          case ArchiveMessage.Repair(var timeline, long group, long slot, long micros) -> {
            body.text(timeline).int64(group).int64(slot).int64(micros);
            yield REPAIR;
          }
          case ArchiveMessage.HoldsEntry(long group, long slot) -> {
            body.int64(group).int64(slot);
            yield HOLDS_ENTRY;
          }
          case ArchiveMessage.FindProbe(var archive, var probe) -> {
            body.text(archive).text(probe);
            yield FIND_PROBE;
          }
          case ArchiveMessage.ProbeResult(var standing, boolean isFound) -> {
            body.oneOf(STANDINGS, standing).bool(isFound);
            yield PROBE_RESULT;
          }
        };
    MessageFields.kind(kind, body.finish(), out);
  }

  private static void write(ArchivePosition position, WireWriter out) {
    @Nullable HashChain chain = position.chain();
    out.int64(position.slot()).int64(position.micros()).bool(chain != null);
    if (chain != null) {
      out.int64(chain.origin()).int64(chain.hash());
    }
    out.int64(position.snapshotSlot()).int64(position.snapshotId()).int64(position.bytes());
  }

  static ArchiveMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return switch (kind) {
      case GET_POSITIONS -> {
        String timeline = in.text();
        List<Long> groups = new ArrayList<>();
        for (int i = in.count(); i > 0; i--) {
          groups.add(in.int64());
        }
        yield new ArchiveMessage.GetPositions(timeline, groups);
      }
      case POSITIONS -> {
        SortedMap<Long, ArchivePosition> byGroup = new TreeMap<>();
        for (int i = in.count(); i > 0; i--) {
          byGroup.put(in.int64(), position(in));
        }
        yield new ArchiveMessage.Positions(byGroup);
      }
      case REPAIR -> new ArchiveMessage.Repair(in.text(), in.int64(), in.int64(), in.int64());
      case HOLDS_ENTRY -> new ArchiveMessage.HoldsEntry(in.int64(), in.int64());
      case FIND_PROBE -> new ArchiveMessage.FindProbe(in.text(), in.text());
      case PROBE_RESULT -> new ArchiveMessage.ProbeResult(in.oneOf(STANDINGS), in.bool());
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static ArchivePosition position(WireReader in) throws IOException {
    return new ArchivePosition(
        in.int64(),
        in.int64(),
        in.bool() ? new HashChain(in.int64(), in.int64()) : null,
        in.int64(),
        in.int64(),
        in.int64());
  }
}

package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.FLAG;
import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;
import static dev.evenkeel.cluster.message.MessageFields.kind;

import dev.evenkeel.cluster.message.MonitoringMessage.GetHotKeys;
import dev.evenkeel.cluster.message.MonitoringMessage.GetInventory;
import dev.evenkeel.cluster.message.MonitoringMessage.GetVerdict;
import dev.evenkeel.cluster.message.MonitoringMessage.HotKeys;
import dev.evenkeel.cluster.message.MonitoringMessage.InventoryReport;
import dev.evenkeel.cluster.message.MonitoringMessage.VerdictReport;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes the [MonitoringMessage] family. The package documentation describes the format.
final class MonitoringMessageCodec {
  static final int GET_HOT_KEYS = 41;
  static final int HOT_KEYS = 42;
  static final int GET_INVENTORY = 43;
  static final int INVENTORY_REPORT = 44;
  static final int GET_VERDICT = 45;
  static final int VERDICT_REPORT = 46;

  private MonitoringMessageCodec() {}

  static void encode(MonitoringMessage message, MessageOutput out) {
    switch (message) {
      case GetHotKeys(long table, boolean regionWide) -> {
        kind(GET_HOT_KEYS, table, out);
        out.flag(FLAG, regionWide);
      }
      case HotKeys(var keys) -> kind(HOT_KEYS, CapacityCodec.keys(keys), out);
      case GetInventory() -> out.varint(KIND, GET_INVENTORY);
      case InventoryReport(var inventory) ->
          kind(INVENTORY_REPORT, HealthCodec.encode(inventory), out);
      case GetVerdict(boolean isFresh, int hopsLeft) -> {
        out.varint(KIND, GET_VERDICT);
        out.flag(FLAG, isFresh);
        out.varint(NUMBER, hopsLeft);
      }
      case VerdictReport(var verdict) -> kind(VERDICT_REPORT, HealthCodec.encode(verdict), out);
    }
  }

  static MonitoringMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = MessageFields.of(in);
    return switch (kind) {
      case GET_HOT_KEYS -> new GetHotKeys(fields.group, fields.flag);
      case HOT_KEYS -> new HotKeys(CapacityCodec.keys(fields.body));
      case GET_INVENTORY -> new GetInventory();
      case INVENTORY_REPORT -> new InventoryReport(HealthCodec.inventory(fields.body));
      case GET_VERDICT -> new GetVerdict(fields.flag, (int) fields.number);
      case VERDICT_REPORT -> new VerdictReport(HealthCodec.verdict(fields.body));
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}

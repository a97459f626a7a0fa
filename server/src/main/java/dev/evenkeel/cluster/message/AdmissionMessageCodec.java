package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.kind;

import dev.evenkeel.cluster.message.AdmissionMessage.Grants;
import dev.evenkeel.cluster.message.AdmissionMessage.UsageReport;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes the [AdmissionMessage] family. The package documentation describes the format.
final class AdmissionMessageCodec {
  static final int USAGE_REPORT = 37;
  static final int GRANTS = 38;

  private AdmissionMessageCodec() {}

  static void encode(AdmissionMessage message, MessageOutput out) {
    switch (message) {
      case UsageReport(var usages) -> kind(USAGE_REPORT, CapacityCodec.usages(usages), out);
      case Grants(var grants) -> kind(GRANTS, CapacityCodec.grants(grants), out);
    }
  }

  static AdmissionMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = MessageFields.of(in);
    return switch (kind) {
      case USAGE_REPORT -> new UsageReport(CapacityCodec.usages(fields.body));
      case GRANTS -> new Grants(CapacityCodec.grants(fields.body));
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}

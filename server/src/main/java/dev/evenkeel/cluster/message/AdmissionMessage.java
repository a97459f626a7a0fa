package dev.evenkeel.cluster.message;

import java.util.List;

/// Messages between request routers and global admission control.
public sealed interface AdmissionMessage extends NodeMessage {
  /// A router's table usage. The response is [Grants].
  record UsageReport(List<Usage> usages) implements AdmissionMessage {}

  /// The response to [UsageReport]: the rates that the router may admit from now on.
  record Grants(List<Grant> grants) implements AdmissionMessage {}
}

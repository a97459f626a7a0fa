package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.AdmissionMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.platform.environment.Clock;
import java.util.function.Consumer;

/// Responds to the usage reports of request routers with grants, on the calling thread.
public record AdmissionHandler(GlobalAdmission admission, Clock clock)
    implements MessageHandler<AdmissionMessage> {
  @Override
  public void onRequest(long from, AdmissionMessage request, Consumer<NodeMessage> respond) {
    if (!(request instanceof AdmissionMessage.UsageReport(var usages))) {
      throw unexpected(request);
    }
    respond.accept(
        new AdmissionMessage.Grants(admission.onReport(from, usages, clock.monotonicNanos())));
  }
}

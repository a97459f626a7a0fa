package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.globaltable.peer.PeerClient;

/// What all senders of a process share.
public record SendContext(
    Environment environment,
    BackgroundScheduler scheduler,
    Telemetry telemetry,
    SendOptions options,
    Catalogue catalogue,
    RequestRouter router,
    PeerClient client) {
  static final Backoff BACKOFF = Backoff.ofMillis(20, 2_000);

  long now() {
    return environment.clock().monotonicNanos();
  }

  Tasks tasks() {
    return environment.tasks();
  }

  void hit(String event) {
    telemetry.probes().hit(event);
  }
}

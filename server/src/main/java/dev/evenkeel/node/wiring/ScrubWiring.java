package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.status.ScrubStatus;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.scrub.Scrub;
import dev.evenkeel.service.scrub.ScrubContext;
import dev.evenkeel.service.scrub.ScrubOptions;
import org.jspecify.annotations.Nullable;

/// Starts the comparison of replicas, indexes and the archive.
public final class ScrubWiring {
  private final Foundation base;
  private final ScrubStore scrubs;

  ScrubWiring(Foundation base, ScrubStore scrubs) {
    this.base = base;
    this.scrubs = scrubs;
  }

  ScrubStore scrubs() {
    return scrubs;
  }

  ScrubStatus newStatus() {
    return new ScrubStatus(
        scrubs,
        base.catalogue,
        base.zones,
        base.nodes.peers().time(),
        base.live.follow(RepairSettings.SCRUB_INTERVAL));
  }

  void start(
      Autoadmin autoadmin,
      Propagator propagator,
      RegionFleet fleet,
      @Nullable ArchiveWiring archiving) {
    base.runner.start(scrubs.task());
    if (base.storesReplicas()) {
      ScrubContext context =
          new ScrubContext(
              base.environment,
              base.options.telemetry(),
              base.scheduler,
              SettingsWiring.scrub(base.options),
              base.nodes,
              base.zones,
              base.replicas,
              base.catalogue,
              scrubs,
              autoadmin.backups(),
              propagator,
              archiving == null ? null : archiving.references());
      Scrub.start(
          context,
          base.options.repairs(),
          base.options.retention().interval(DeferredDeletion.WAIT),
          fleet.verdicts()::fresh,
          base.runner,
          base.lifecycle);
    }
  }

  public static ScrubOptions options(Settings settings) {
    return new ScrubOptions(
        settings.get(RepairSettings.SCRUB_INTERVAL),
        settings.get(RepairSettings.SCRUB_MAX),
        settings.isConfigured(RepairSettings.SCRUB_MAX),
        ScrubOptions.POLL_INTERVAL);
  }
}

package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.status.ReplicationStatus;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.replica.LinkFaults;
import dev.evenkeel.frontend.api.replica.PeerOperations;
import dev.evenkeel.frontend.api.replica.ReplicaOperations;
import dev.evenkeel.frontend.api.table.ReplicaChanges;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.RegionContext;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerHistories;
import dev.evenkeel.service.globaltable.peer.PeerSecrets;
import dev.evenkeel.service.globaltable.peer.PeerStore;
import dev.evenkeel.service.globaltable.send.Replicator;
import dev.evenkeel.service.globaltable.send.SendContext;
import dev.evenkeel.service.globaltable.send.SendOptions;
import dev.evenkeel.testserver.LocalRegions;
import dev.evenkeel.tools.client.HttpPeerTransport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Constructs the components of global tables for a [Database].
public final class GlobalWiring {
  private final Options options;
  private final SendContext sending;
  private final GlobalTables tables;

  /// @param faults null unless the process runs several regions
  public record Options(
      PeerTransport transport,
      GlobalTables.Timing timing,
      SendOptions sending,
      @Nullable LinkFaults faults) {}

  GlobalWiring(
      Foundation base, TableService service, ScalingStore scaling, TableAdmission admission) {
    this.options = base.options.global();
    Catalogue catalogue = base.catalogue;
    Clock time = base.nodes.peers().time();
    Pairing pairing =
        new Pairing(
            new PeerStore(base.system, catalogue, base.refresher),
            new DerivedSecrets(base.options.iam().issuer()),
            new Pairing.Self(base.options.region(), base.startupState.regionId()),
            time,
            service.ids()::next);
    PeerClient client =
        new PeerClient(
            options.transport,
            pairing,
            new PeerHistories(base.system, catalogue, base.startupState.history()),
            base.options.telemetry());
    this.sending =
        new SendContext(
            service.environment(),
            base.scheduler,
            base.options.telemetry(),
            options.sending,
            catalogue,
            base.router,
            client);
    this.tables =
        new GlobalTables(
            new RegionContext(
                service.environment(),
                base.options.telemetry().bugs(),
                time,
                catalogue,
                base.refresher,
                base.router,
                client,
                new NewTables(service),
                service.ids()::next),
            options.timing,
            base.system,
            scaling,
            admission::charge);
  }

  GlobalTables tables() {
    return tables;
  }

  /// Reads the ID of each pairing's cluster secret, by region.
  Map<String, String> pairingSecrets() {
    return tables.region().client().pairing().peers().stream()
        .collect(Collectors.toMap(PairedRegion::region, PairedRegion::issuer));
  }

  ReplicationStatus status() {
    return new ReplicationStatus(tables);
  }

  void start(LocalNodes nodes, TaskRunner runner, Lifecycle lifecycle) {
    lifecycle.add(new Replicator(sending, nodes)).start(runner);
    tables.start(runner);
    sending.telemetry().collect("global", status()::metrics);
  }

  List<JsonOperation> adminOperations() {
    return Stream.concat(
            new PeerOperations(tables, options.faults).all().stream(),
            new ReplicaOperations(tables).all().stream())
        .toList();
  }

  ReplicaChanges.Coordination coordination() {
    return new ReplicaChanges.Coordination() {
      @Override
      public void add(Table table, String region, SharedSettings.Overrides overrides) {
        tables.definitions().add(table, region, overrides);
      }

      @Override
      public void propose(Table table, GlobalTable global, GlobalDefinition next) {
        tables.definitions().propose(table, global, next);
      }
    };
  }

  private record DerivedSecrets(Issuer issuer) implements PeerSecrets {
    @Override
    public String current() {
      return issuer.current().id();
    }

    @Override
    public @Nullable String derive(String clusterSecret, String purpose, String subject) {
      @Nullable AccessKey found = issuer.find(clusterSecret);
      return found == null ? null : Issuer.derive(found, purpose, subject);
    }
  }

  private record NewTables(TableService service) implements RegionContext.NewTables {
    @Override
    public void checkQuota() {
      service.tables().checkTableQuota();
    }

    @Override
    public int partitions(TableCapacity capacity) {
      return service.partitions().count(capacity.warm());
    }

    @Override
    public Table.Identity identity(TableSchema schema) {
      return new Table.Identity(
          schema,
          service.ids().table(),
          service.tables().arns().table(schema.name()),
          service.environment().clock().wallMillis());
    }
  }

  /// @param neighbours null unless the process runs several regions
  public static Options options(
      Settings settings, @Nullable LocalRegions neighbours, Clock time, Lifecycle lifecycle) {
    HttpPeerTransport transport =
        lifecycle.add(new HttpPeerTransport(() -> Instant.ofEpochMilli(time.wallMillis())));
    SendOptions sending = SendOptions.ofScrubRate(settings.get(RepairSettings.SCRUB_MAX));
    return neighbours == null
        ? new Options(transport, GlobalTables.Timing.DEFAULT, sending, null)
        : new Options(
            neighbours.transport(settings.region(), transport),
            GlobalTables.Timing.LOCAL,
            sending,
            neighbours.faults());
  }
}

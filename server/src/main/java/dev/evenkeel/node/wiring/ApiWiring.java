package dev.evenkeel.node.wiring;

import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.monitor.Monitoring;
import dev.evenkeel.control.testing.ControlledDatabase;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.CatalogueGrowth;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.ErrorMembers;
import dev.evenkeel.frontend.api.MeteredDispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.api.StaleCatalogueRetry;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.item.ItemOperations;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.statement.StatementOperations;
import dev.evenkeel.frontend.api.stream.StreamOperations;
import dev.evenkeel.frontend.api.table.DescribeKey;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.table.TableWaiter;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.service.index.IndexReadBarrier;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.stream.ShardCloser;
import dev.evenkeel.service.transaction.TransactionService;
import java.util.ArrayList;
import java.util.List;

/// Builds the services behind the API's operations, and the dispatcher that serves them.
record ApiWiring(Foundation base, Autoadmin autoadmin, Triggers triggers, Iam iam) {
  TableService newTableService() {
    return new TableService(
        base.environment,
        new TableResolver(
            base.catalogue,
            new Arns(
                base.arns.region(),
                () -> !base.options.endpoint().requiresAccessKey().getAsBoolean()),
            base.live.follow(CapacitySettings.TABLES_MAX)),
        base.replicas,
        base.testing.around(
            TableWaiter.of(
                base.environment.tasks(),
                base.catalogue,
                base.isMultiProcess ? base.refresher::latestPosition : () -> {})),
        base.live.follow(CapacitySettings.PARTITIONS),
        base.testing.quotas(),
        new EncryptionRules(
            base.options.endpoint().requiresAccessKey(), base.options.encryption()::gaps),
        base.testing.streamStarts());
  }

  IndexWait newIndexWait(Propagator propagator) {
    return base.testing.indexWait(
        new IndexReadBarrier(
            base.nodes, propagator, base.environment.tasks(), base.options.indexWait()));
  }

  ItemService newItemService(TableAdmission admission, IndexWait indexWait) {
    return new ItemService(
        base.catalogue,
        base.router,
        admission,
        indexWait,
        base.startupState.version(),
        base.heap.cache(),
        base.testing.tieOrder());
  }

  /// Adds the operations on items and streams, and wraps all operations.
  ///
  /// @param control the control-plane operations; modified
  Dispatcher dispatcher(
      List<Operation> control,
      TableService tables,
      ItemService items,
      TransactionService transactions,
      TableAdmission admission,
      Monitoring monitoring) {
    Tasks tasks = base.environment.tasks();
    List<Operation> all = onItems(items, transactions);
    all.addAll(StreamOperations.of(triggers.context().streams(), base.arns, tasks));
    control.replaceAll(each -> CatalogueGrowth.limited(each, base.room));
    if (base.isMultiProcess) {
      all.replaceAll(each -> new StaleCatalogueRetry(each, tasks, base.refresher));
      control.replaceAll(each -> StaleCatalogueRetry.ofControlPlane(each, tasks, base.refresher));
    }
    all.addAll(control);
    all.replaceAll(each -> base.testing.imitating(each, tables.tables(), autoadmin.backups()));
    all.add(new DescribeKey(base.arns));
    List<Operation> served =
        base.testing.addTo(
            all,
            faults -> onItems(items.with(faults), transactions),
            new ControlledDatabase(
                base.environment,
                base.catalogue,
                base.nodes,
                base.router,
                items.indexWait(),
                iam.store(),
                triggers::watchDelivery,
                base.live.follow(CapacitySettings.TTL_DELAY),
                base::enforces),
            new ShardCloser(triggers.context().streams(), base.router));
    MonitoringWiring.registerGauges(base.environment, base.options.telemetry());
    MemoryPool memory = base.environment.memory().requests();
    return new MeteredDispatcher(
        base.testing.recording(
            new Operations(
                served, iam.authorizer(), ErrorMembers::write, Wiring::unexpected, memory)),
        admission.meters(),
        monitoring.requests()::start);
  }

  private List<Operation> onItems(ItemService items, TransactionService transactions) {
    List<Operation> all = new ArrayList<>();
    all.addAll(ItemOperations.of(items, transactions.coordinator(), base.environment.tasks()));
    all.addAll(StatementOperations.of(items, transactions.coordinator(), base.environment.tasks()));
    return all;
  }
}

package dev.evenkeel.node;

import dev.evenkeel.service.stream.ShardCloser;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.control.testing.Faults;
import dev.evenkeel.control.testing.FaultyOperation;
import dev.evenkeel.control.testing.TestOperations;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.item.Interference;
import dev.evenkeel.frontend.api.table.TableWaiter;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects the faults on request to a database. Without test controls, it changes nothing.
final class TestWiring {
  private final Environment environment;
  private final @Nullable Faults faults;

  TestWiring(Environment environment, boolean hasControls) {
    this.environment = environment;
    this.faults = hasControls ? new Faults(environment.clock()) : null;
  }

  boolean holdsCreation(Table table) {
    return faults != null && faults.holdsCreation(table);
  }

  boolean holdsExpiry(Table table) {
    return faults != null && faults.holdsExpiry(table);
  }

  /// Returns a waiter that does not wait for a table whose creation is held back.
  TableWaiter around(TableWaiter waiter) {
    return (table, pending, timeout) ->
        waiter.await(table, pending.and(each -> !holdsCreation(each)), timeout);
  }

  /// Applies faults to the operations of DynamoDB and its streams, and adds the test operations.
  ///
  /// @param rebuilt see [FaultyOperation]
  List<Operation> addTo(
      List<Operation> operations,
      Function<Interference, List<Operation>> rebuilt,
      Catalogue catalogue,
      LocalNodes nodes,
      IndexWait indexWait, ShardCloser shards) {
    List<Operation> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Operation each : operations) {
      if (faults != null && each.service().startsWith("DynamoDB")) {
        all.add(new FaultyOperation(each, rebuilt, faults, environment.tasks()));
        names.add(each.name());
      } else {
        all.add(each);
      }
    }
    all.addAll(new TestOperations(environment, faults, names, catalogue, nodes, indexWait, shards).all());
    return all;
  }
}

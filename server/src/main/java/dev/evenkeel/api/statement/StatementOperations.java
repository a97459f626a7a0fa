package dev.evenkeel.api.statement;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.transaction.Coordinator;
import java.util.List;

/// Creates the PartiQL operations.
public final class StatementOperations {
  private StatementOperations() {}

  public static List<Operation> of(ItemService service, Coordinator coordinator, Tasks tasks) {
    return List.of(
        new ExecuteStatement(service, tasks),
        Operation.onVirtualThread(new BatchExecuteStatement(service), tasks),
        Operation.onVirtualThread(new ExecuteTransaction(service, coordinator), tasks));
  }
}

package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.service.transaction.Coordinator;
import java.util.List;

/// Creates the PartiQL operations.
public final class StatementOperations {
  private StatementOperations() {}

  public static List<Operation> of(ItemService service, Coordinator coordinator, Tasks tasks) {
    return List.of(
        new ExecuteStatement(service, tasks),
        new BatchExecuteStatement(service, tasks),
        Operation.onVirtualThread(new ExecuteTransaction(service, coordinator), tasks));
  }
}

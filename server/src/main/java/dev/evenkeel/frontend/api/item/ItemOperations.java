package dev.evenkeel.frontend.api.item;

import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.service.transaction.Coordinator;
import java.util.List;

/// Creates the item operations. Single-item operations do not block. Batches, transactions and page
/// reads run on virtual threads, except for small pages served from memory.
public final class ItemOperations {
  private ItemOperations() {}

  public static List<Operation> of(ItemService service, Coordinator coordinator, Tasks tasks) {
    return List.of(
        new PutItem(service),
        new GetItem(service),
        new UpdateItem(service),
        new DeleteItem(service),
        new Query(service, tasks),
        new Scan(service, tasks),
        new SearchVectors(service, tasks),
        Operation.onVirtualThread(new BatchGetItem(service), tasks),
        Operation.onVirtualThread(new BatchWriteItem(service), tasks),
        Operation.onVirtualThread(new TransactGetItems(service, coordinator), tasks),
        Operation.onVirtualThread(new TransactWriteItems(service, coordinator), tasks));
  }
}

package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.table.ImportedTables;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.service.transfer.ImportErrors;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the operations for exports, imports and bulk puts, which run on virtual threads.
public final class TransferOperations {
  private TransferOperations() {}

  /// @param errors null if the region has no archive
  public static List<Operation> of(
      TableService service,
      PolicyRules policies,
      TransferRequests requests,
      @Nullable ImportErrors errors) {
    BulkOperations bulk = new BulkOperations(requests);
    DescribeTransfer imports = new DescribeTransfer(requests.transfers(), "Import");
    return Stream.of(
            new ExportTableToPointInTime(service.tables(), requests),
            new DescribeTransfer(requests.transfers(), "Export"),
            new ListTransfers(requests.transfers(), service.tables(), true),
            new ImportTable(new ImportedTables(service, policies), requests),
            imports,
            new ListTransfers(requests.transfers(), service.tables(), false),
            new ListImportErrors(imports, errors),
            new StartBulkPutItems(service.tables(), requests),
            new DescribeBulkOperation(bulk),
            new CancelBulkOperation(bulk),
            new ListBulkOperations(requests.transfers()))
        .map(operation -> Operation.onVirtualThread(operation, service.environment().tasks()))
        .toList();
  }
}

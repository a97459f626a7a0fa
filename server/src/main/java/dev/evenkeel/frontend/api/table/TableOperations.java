package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.platform.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Creates the table, tag, policy and service operations, which run on virtual threads.
public final class TableOperations {
  private TableOperations() {}

  /// The client-facing properties of this server.
  ///
  /// @param address the host and port at which clients reach it
  /// @param requiresAccessKey whether requests currently require an access key
  public record Endpoint(Supplier<String> address, BooleanSupplier requiresAccessKey) {}

  /// @param enforces whether throughput limits are enforced
  public static List<Operation> of(
      TableService service,
      Endpoint endpoint,
      PolicyRules policies,
      ReplicaChanges.Coordination coordination,
      boolean enforces) {
    Environment environment = service.environment();
    TableResolver tables = service.tables();
    TableJson json = service.json();
    TableWaiter waiter = service.waiter();
    ReplicaChanges replicas = new ReplicaChanges(service, coordination);

    MetadataStore metadata = new MetadataStore(tables, environment.clock());
    List<Operation.Blocking> operations = new ArrayList<>(PlaceholderOperations.operations());
    operations.addAll(
        List.of(
            new CreateTable(service, policies),
            new DescribeTable(tables, json, waiter),
            new UpdateTable(service, replicas, enforces),
            new DeleteTable(service, replicas),
            new ListTables(tables.catalogue()),
            new TagResource(metadata),
            new UntagResource(metadata),
            new ListTagsOfResource(metadata),
            new DescribeLimits(),
            new DescribeEndpoints(endpoint.address()),
            new DescribeTimeToLive(tables),
            new UpdateTimeToLive(replicas, waiter),
            new DescribeContributorInsights(tables),
            new UpdateContributorInsights(environment.clock(), tables),
            new ListContributorInsights(tables),
            new PutResourcePolicy(metadata, policies),
            new GetResourcePolicy(metadata),
            new DeleteResourcePolicy(metadata)));
    return operations.stream()
        .map(operation -> Operation.onVirtualThread(operation, environment.tasks()))
        .toList();
  }
}

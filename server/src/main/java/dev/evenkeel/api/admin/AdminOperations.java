package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Split;
import dev.evenkeel.model.Table;
import dev.evenkeel.router.RequestRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All operations of those who run the server, each on virtual threads.
public final class AdminOperations {
  /// In place of DynamoDB's service.
  static final String SERVICE = "EvenkeelAdmin_1";

  /// Paths of the endpoint that stand for an `X-Amz-Target`.
  public static final Map<String, String> PATHS =
      Map.ofEntries(
          Map.entry("/admin/v1/partitions", SERVICE + ".ListPartitions"),
          Map.entry("/admin/v1/split", SERVICE + ".SplitPartition"),
          Map.entry("/admin/v1/hot", SERVICE + ".ListHotKeys"),
          Map.entry("/admin/v1/nodes", SERVICE + ".ListNodes"),
          Map.entry("/admin/v1/drain", SERVICE + ".DrainNode"),
          Map.entry("/admin/v1/keep", SERVICE + ".KeepNode"),
          Map.entry("/admin/v1/decommission", SERVICE + ".DecommissionNode"),
          Map.entry("/admin/v1/safe-to-stop", SERVICE + ".DescribeSafeToStop"),
          Map.entry("/admin/v1/jobs", SERVICE + ".ListJobs"),
          Map.entry("/admin/v1/move", SERVICE + ".MovePartition"),
          Map.entry("/admin/v1/transfer", SERVICE + ".TransferPartition"),
          Map.entry("/admin/v1/forget-routes", SERVICE + ".ForgetRoutes"),
          Map.entry("/admin/v1/restore-tables", SERVICE + ".RestoreRegion"));

  private AdminOperations() {}

  /// Where the replicas of a partition are.
  ///
  /// @param leader number of the node that leads; 0 where none is known
  public record Place(int leader, List<Member> members) {
    /// @param kind `storage` or `log`
    public record Member(int node, String zone, String kind) {}
  }

  /// What this process knows of the region's partitions.
  @FunctionalInterface
  public interface Places {
    Place of(long group);
  }

  /// Plans splits, which are carried out later.
  @FunctionalInterface
  public interface Planner {
    /// @param number of the table or the global index
    /// @return null where there is no such partition any more, or it is being split already
    @Nullable Split plan(Table table, long number, long group, Bytes at);
  }

  public static List<Operation> of(
      Environment environment,
      Catalogue catalogue,
      RequestRouter router,
      Places places,
      Planner planner,
      Fleet fleet) {
    List<Operation.Blocking> all = new ArrayList<>(FleetOperation.all(fleet));
    all.add(new ListPartitions(catalogue, router, places));
    all.add(new SplitPartition(environment, catalogue, router, planner));
    all.add(new ListNodes(fleet));
    all.add(new ListJobs(fleet));
    all.add(new DescribeSafeToStop(fleet));
    return all.stream()
        .map(operation -> Operation.onVirtualThread(operation, environment.tasks()))
        .toList();
  }
}

package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.ReplicaLocations;
import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.UnaryOperator;

/// Lists the partitions of a table or global index, with each partition's key range, size and
/// replica locations.
final class ListPartitions implements AdminOperation.Filtered {
  private static final Structure.Builder INPUT = Structure.of("ListPartitionsInput");
  private static final TableOrIndex.Names NAMES = TableOrIndex.Names.in(INPUT);

  /// If false, only this process's cached view is used, which needs no quorum.
  private static final Member<Boolean> SIZES = INPUT.optional("Sizes", Shape.bool());

  private static final Structure SHAPE = INPUT.build();

  private final Catalogue catalogue;
  private final RequestRouter router;
  private final AdminOperations.ReplicaLookup replicaLookup;

  ListPartitions(
      Catalogue catalogue, RequestRouter router, AdminOperations.ReplicaLookup replicaLookup) {
    this.catalogue = catalogue;
    this.router = router;
    this.replicaLookup = replicaLookup;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public JsonOut respond(Members request, Permissions permissions) {
    boolean hasSizes = request.get(SIZES, true);
    try {
      // Describing a partition that has been split and dropped would wait for the whole deadline.
      if (hasSizes) {
        catalogue.refresh();
      }
    } catch (ApiException _) {
      // The partitions can be described even while the catalogue is unavailable.
    }

    TableOrIndex target = NAMES.of(request, catalogue);
    // After its hash, a bound may contain the key of an item.
    UnaryOperator<Bytes> shown =
        permissions.allowsKeysOf(target.table().name())
            ? bound -> bound
            : PartitionKeys::betweenKeys;
    boolean isMeasured = hasSizes && !target.table().isLoading();
    return JsonOut.of(
        new PartitionList(
            target.partitioning().all().stream()
                .map(each -> describe(each, isMeasured, shown))
                .toList()));
  }

  /// @param hasSize false while the table is loading, because the partition may then have no leader
  ///   for a long time
  private PartitionList.Partition describe(
      Partition partition, boolean hasSize, UnaryOperator<Bytes> shown) {
    Total items =
        hasSize
                && router.describe(partition.group())
                    instanceof DescriptionOutcome.Described described
            ? described.items()
            : Total.NONE;
    ReplicaLocations locations = replicaLookup.of(partition.group());
    return new PartitionList.Partition(
        Long.toString(partition.group()),
        shown.apply(partition.from()).toString(),
        shown.apply(partition.to()).toString(),
        items.count(),
        items.bytes(),
        locations.leader(),
        locations.members().stream()
            .map(each -> new PartitionList.Member(each.node(), each.zone(), each.kind()))
            .toList());
  }
}

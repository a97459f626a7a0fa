package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.ReplicaLocations;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Lists the partitions of a table or global index, with each partition's key range, size and
/// replica locations.
final class ListPartitions implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("ListPartitionsInput");
  private static final TableOrIndex.Names NAMES = TableOrIndex.Names.in(INPUT);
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
  public String name() {
    return "ListPartitions";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    try {
      // Describing a partition that has been split and dropped would wait for the whole deadline.
      catalogue.refresh();
    } catch (ApiException _) {
      // The partitions can be described even while the catalogue is unavailable.
    }
    JsonOut out = JsonOut.start().array("Partitions");
    TableOrIndex target = NAMES.of(request, catalogue);
    target.partitioning().all().forEach(each -> write(each, target.table().isLoading(), out));
    return Response.ok(out.endArray());
  }

  /// @param isLoading whether the table is loading; the partition may then have no leader to query
  ///   for a long time
  private void write(Partition partition, boolean isLoading, JsonOut out) {
    Total items =
        !isLoading
                && router.describe(partition.group())
                    instanceof DescriptionOutcome.Described described
            ? described.items()
            : Total.NONE;
    ReplicaLocations locations = replicaLookup.of(partition.group());
    out.object()
        .string("partition", Long.toString(partition.group()))
        .string("from", partition.from().toString())
        .string("to", partition.to().toString())
        .number("items", items.count())
        .number("bytes", items.bytes())
        .number("leader", locations.leader())
        .array("members");
    for (ReplicaLocations.Member member : locations.members()) {
      out.object()
          .number("node", member.node())
          .string("zone", member.zone())
          .string("kind", member.kind())
          .end();
    }
    out.endArray().end();
  }
}

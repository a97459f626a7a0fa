package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.Total;
import dev.evenkeel.model.Partition;
import dev.evenkeel.router.RequestRouter;

/// Lists the partitions of a table or global index, with each partition's key range, size and
/// replica locations.
final class ListPartitions implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("ListPartitionsInput");
  private static final Divided.Names NAMES = Divided.Names.in(INPUT);
  private static final Structure SHAPE = INPUT.build();

  private final Catalogue catalogue;
  private final RequestRouter router;
  private final AdminOperations.Places places;

  ListPartitions(Catalogue catalogue, RequestRouter router, AdminOperations.Places places) {
    this.catalogue = catalogue;
    this.router = router;
    this.places = places;
  }

  @Override
  public String service() {
    return AdminOperations.SERVICE;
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
    JsonOut out = JsonOut.start().array("Partitions");
    Divided divided = NAMES.of(request, catalogue);
    divided.partitioning().all().forEach(each -> write(each, divided.table().isLoading(), out));
    return Response.ok(out.endArray());
  }

  /// @param isLoading whether the table is loading; the partition may then have no leader to query
  ///     for a long time
  private void write(Partition partition, boolean isLoading, JsonOut out) {
    Total items =
        !isLoading
                && router.describe(partition.group())
                    instanceof DescriptionOutcome.Described described
            ? described.items()
            : Total.NONE;
    AdminOperations.Place place = places.of(partition.group());
    out.object()
        .string("partition", Long.toString(partition.group()))
        .string("from", partition.from().toString())
        .string("to", partition.to().toString())
        .number("items", items.count())
        .number("bytes", items.bytes())
        .number("leader", place.leader())
        .array("members");
    for (AdminOperations.Place.Member member : place.members()) {
      out.object()
          .number("node", member.node())
          .string("zone", member.zone())
          .string("kind", member.kind())
          .end();
    }
    out.endArray().end();
  }
}

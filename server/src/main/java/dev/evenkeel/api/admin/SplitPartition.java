package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.ItemJson;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.KeySchema.KeyAttribute;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Split;
import dev.evenkeel.router.RequestRouter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a partition of a table or global index and waits until its children serve requests.
/// Splits at the given key, or by default in the middle of the largest partition.
final class SplitPartition implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("SplitPartitionInput");
  private static final Divided.Names NAMES = Divided.Names.in(INPUT);
  private static final Member<String> AT = INPUT.optional("At", Shape.string(2, 8_192));
  private static final Member<BinaryItem> KEY =
      INPUT.optional("Key", Shape.delegated("Key", ItemJson::read));
  private static final Member<Boolean> BY_LOAD = INPUT.optional("ByLoad", Shape.bool());
  private static final Structure SHAPE = INPUT.build();

  private static final Duration LOOK = Duration.ofMillis(5);

  /// After this time, the response reports that the split is still in progress.
  private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

  private final Environment environment;
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final AdminOperations.Planner planner;

  SplitPartition(
      Environment environment,
      Catalogue catalogue,
      RequestRouter router,
      AdminOperations.Planner planner) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.router = router;
    this.planner = planner;
  }

  @Override
  public String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  public String name() {
    return "SplitPartition";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Divided divided = NAMES.of(request, catalogue);
    if (!divided.table().servesItems()) {
      throw isBusy();
    }
    Partitioning partitioning = divided.partitioning();
    Bytes given = given(request, divided);
    Partition partition =
        given == null
            ? largest(partitioning)
            : partitioning.partition(partitioning.place(given.array(), 0));
    Bytes wanted = given == null ? middle(partition, request.get(BY_LOAD, false)) : given;
    boolean hasLocalIndexes =
        divided.index() == null && !divided.table().schema().localIndexes().isEmpty();
    Bytes at = hasLocalIndexes ? PartitionKeys.betweenKeys(wanted) : wanted;
    if (!PartitionKeys.isWithin(partition, at)) {
      throw ApiException.validation(
          "The partition cannot be split at this key: one side would be empty");
    }
    Split split = planner.plan(divided.table(), partitioning.table(), partition.group(), at);
    if (split == null) {
      throw isBusy();
    }
    return answer(split, await(divided, split));
  }

  private Bytes middle(Partition partition, boolean isByLoad) {
    @Nullable Bytes middle = router.middle(new Request.Halve(partition.group(), isByLoad));
    if (middle == null) {
      throw isBusy();
    }
    if (middle.length() == 0) {
      throw ApiException.validation(
          isByLoad
              ? "Cannot split by load: the partition had too few recent requests, or all of them" + " were for one key"
              : "There is no key to split at: the partition has at most one item, or only one" + " partition key in a table with local indexes");
    }
    return middle;
  }

  private static ApiException isBusy() {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "The partition is already being split, or its table is being created or deleted");
  }

  private static Response answer(Split split, boolean isDone) {
    return Response.ok(
        JsonOut.start()
            .string("partition", Long.toString(split.parent()))
            .string("at", split.at().toString())
            .strings("children", split.children().stream().map(String::valueOf).toList())
            .bool("done", isDone));
  }

  private static @Nullable Bytes given(Members request, Divided divided) {
    @Nullable BinaryItem key = request.get(KEY);
    @Nullable String at = request.get(AT);
    if (key != null) {
      return PartitionKeys.place(stored(divided, key));
    }
    try {
      return at == null ? null : new Bytes(HexFormat.of().parseHex(at));
    } catch (IllegalArgumentException _) {
      throw ApiException.validation("At must be a hexadecimal key: " + at);
    }
  }

  private static byte[] stored(Divided divided, BinaryItem key) {
    if (divided.index() == null) {
      var keys = divided.table().schema().keys();
      KeyAttribute sort = keys.sort();
      return StoredKeys.item(
          divided.table().id(),
          value(key, keys.partition()),
          sort == null || key.get(sort.name()) == null ? null : value(key, sort));
    }
    var keys = divided.index().definition().keys();
    List<AttributeValue> sort = new ArrayList<>();
    for (KeyAttribute each : keys.sort()) {
      if (key.get(each.name()) == null) {
        break;
      }
      sort.add(value(key, each));
    }
    return StoredKeys.globalIndexEntry(
        divided.index().id(),
        keys.partition().stream().map(each -> value(key, each)).toList(),
        sort);
  }

  private static AttributeValue value(BinaryItem key, KeyAttribute attribute) {
    @Nullable AttributeValue value = key.get(attribute.name());
    if (value == null || value.type() != attribute.type()) {
      throw ApiException.validation("The provided key element does not match the schema");
    }
    return value;
  }

  private Partition largest(Partitioning partitioning) {
    return partitioning.all().stream()
        .max(Comparator.comparingLong(each -> router.bytes(each.group())))
        .orElseThrow();
  }

  /// @return true if the split finished, false if the wait timed out
  private boolean await(Divided divided, Split planned) {
    long until = environment.clock().monotonicNanos() + ANSWERED_WITHIN.toNanos();
    while (environment.clock().monotonicNanos() - until < 0) {
      @Nullable Partitioning now = divided.now(catalogue);
      if (now == null) {
        throw ApiException.resourceNotFound();
      }
      @Nullable Split split = now.end(planned.parent());
      if (split == null) {
        throw ApiException.validation("The partition cannot be split at this key");
      }
      if (split.state() != Split.State.PLANNED
          && split.children().stream()
              .allMatch(child -> router.describe(child) instanceof DescriptionOutcome.Described)) {
        return true;
      }
      try {
        environment.tasks().pause(LOOK);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }
}

package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits a partition of a table or global index and waits until its children serve requests.
/// Splits at the given key, or by default in the middle of the largest partition.
final class SplitPartition implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("SplitPartitionInput");
  private static final TableOrIndex.Names NAMES = TableOrIndex.Names.in(INPUT);
  private static final Member<String> AT = INPUT.optional("At", Shape.string(2, 8_192)).sensitive();
  private static final Member<BinaryItem> KEY =
      INPUT.optional("Key", Shape.delegated("Key", ItemJsonReader::read));
  private static final Member<Boolean> BY_LOAD = INPUT.optional("ByLoad", Shape.bool());
  private static final Structure SHAPE = INPUT.build();

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /// After this time, the response reports that the split is still in progress.
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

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
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    TableOrIndex target = NAMES.of(request, catalogue);
    if (!target.table().servesItems()) {
      throw busyError();
    }
    Partitioning partitioning = target.partitioning();
    Bytes given = requestedSplitKey(request, target);
    Partition partition =
        given == null
            ? largest(partitioning)
            : partitioning.partition(partitioning.indexOf(given.array(), 0));
    Bytes requested = given == null ? middle(partition, request.get(BY_LOAD, false)) : given;
    boolean hasLocalIndexes =
        target.index() == null && !target.table().schema().localIndexes().isEmpty();
    Bytes at = hasLocalIndexes ? PartitionKeys.betweenKeys(requested) : requested;
    if (!PartitionKeys.isWithin(partition, at)) {
      throw ApiException.validation(
          "The partition cannot be split at this key: one side would be empty");
    }
    Split split = planner.plan(target.table(), partitioning.table(), partition.group(), at);
    if (split == null) {
      throw busyError();
    }
    return respond(split, await(target, split));
  }

  private Bytes middle(Partition partition, boolean isByLoad) {
    @Nullable Bytes middle =
        router.findSplitKey(new Request.FindSplitKey(partition.group(), isByLoad));
    if (middle == null) {
      throw busyError();
    }
    if (middle.length() == 0) {
      throw ApiException.validation(
          isByLoad
              ? "Cannot split by load: the partition had too few recent requests, or all of them"
                  + " were for one key"
              : "There is no key to split at: the partition has at most one item, or only one"
                  + " partition key in a table with local indexes");
    }
    return middle;
  }

  private static ApiException busyError() {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE,
        "The partition is already being split, or its table is being created or deleted");
  }

  private static Response respond(Split split, boolean isDone) {
    return Response.ok(
        JsonOut.start()
            .string("partition", Long.toString(split.parent()))
            .string("at", split.at().toString())
            .strings("children", split.children().stream().map(String::valueOf).toList())
            .bool("done", isDone));
  }

  private static @Nullable Bytes requestedSplitKey(Members request, TableOrIndex target) {
    @Nullable BinaryItem key = request.get(KEY);
    @Nullable String at = request.get(AT);
    if (key != null) {
      return PartitionKeys.place(storedKey(target, key));
    }
    try {
      return at == null ? null : new Bytes(HexFormat.of().parseHex(at));
    } catch (IllegalArgumentException _) {
      throw ApiException.validation("At must be a hexadecimal key: " + at);
    }
  }

  private static byte[] storedKey(TableOrIndex target, BinaryItem key) {
    if (target.index() == null) {
      var keys = target.table().schema().keys();
      KeyAttribute sort = keys.sort();
      return StoredKeys.item(
          target.table().id(),
          value(key, keys.partition()),
          sort == null || key.get(sort.name()) == null ? null : value(key, sort));
    }
    var keys = target.index().definition().keys();
    List<AttributeValue> sort = new ArrayList<>();
    for (KeyAttribute each : keys.sort()) {
      if (key.get(each.name()) == null) {
        break;
      }
      sort.add(value(key, each));
    }
    return StoredKeys.globalIndexEntry(
        target.index().id(),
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
  private boolean await(TableOrIndex target, Split planned) {
    long deadline = environment.clock().monotonicNanos() + RESPONSE_TIMEOUT.toNanos();
    while (environment.clock().monotonicNanos() - deadline < 0) {
      @Nullable Partitioning now = target.currentPartitioning(catalogue);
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
        environment.tasks().pause(POLL_INTERVAL);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }
}

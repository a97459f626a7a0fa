package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.schema.TableShapes.Projection;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines the indexes of a restored table: all of the source's indexes, or the subset that the
/// request lists. Listed indexes may have a different name and throughput.
public final class RestoredIndexes {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private final Table source;
  private final TableCapacity capacity;

  /// The names of the local and global indexes chosen so far.
  private final Set<String> names = new HashSet<>();

  /// @param capacity the new table's capacity
  public RestoredIndexes(Table source, TableCapacity capacity) {
    this.source = source;
    this.capacity = capacity;
  }

  /// @param requested the requested indexes, or null for all of the source's
  public List<LocalIndex> local(@Nullable List<Members> requested) {
    List<LocalIndex> remaining = new ArrayList<>(source.schema().localIndexes());
    if (requested == null) {
      remaining.forEach(index -> claim(index.name()));
      return remaining;
    }
    List<LocalIndex> kept = new ArrayList<>();
    for (Members each : requested) {
      String name = each.need(LocalIndexRules.NAME);
      LocalIndex found = take(remaining, name, LocalIndex::name, index -> matches(each, index));
      kept.add(
          new LocalIndex(
              name, found.number(), found.keys(), found.projection(), found.nonKeyAttributes()));
    }
    return kept;
  }

  /// @param requested the requested indexes, or null for all of the source's
  public List<TableIndex> global(@Nullable List<GlobalIndexShape.IndexSpec> requested) {
    List<TableIndex> remaining = new ArrayList<>(source.derivedState().secondaryIndexes());
    remaining.removeIf(index -> index.status() == TableIndex.Status.DELETING);
    List<TableIndex> kept = new ArrayList<>();
    if (requested == null) {
      for (TableIndex index : remaining) {
        claim(index.name());
        kept.add(TableIndex.creating(index.definition(), inherited(index)));
      }
      return kept;
    }
    for (GlobalIndexShape.IndexSpec given : requested) {
      if (given.capacity(null).warm() != null) {
        throw ApiException.validation(
            INVALID
                + "WarmThroughput cannot be specified during a restore for index: "
                + given.name());
      }
      TableIndex found =
          take(
              remaining,
              given.name(),
              TableIndex::name,
              index -> matches(given, index.definition()));
      kept.add(
          TableIndex.creating(
              found.definition().named(given.name()),
              given.capacity(null).isSpecified()
                  ? GlobalIndexRules.capacityOfNew(given, capacity.mode())
                  : inherited(found)));
    }
    return kept;
  }

  /// @param requested the requested vector indexes, or null for all of the source's
  public List<TableIndex> vector(@Nullable List<Members> requested) {
    List<TableIndex> remaining = new ArrayList<>(source.derivedState().vectorIndexes());
    remaining.removeIf(index -> index.status() == TableIndex.Status.DELETING);
    if (requested == null) {
      return remaining;
    }
    VectorIndexRules rules =
        new VectorIndexRules(KeyRules.of(source.definitions()), source.schema().keys());
    List<TableIndex> kept = new ArrayList<>();
    for (Members each : requested) {
      TableIndex given = rules.index(VectorIndexRules.INDEX, each);
      take(
          remaining,
          given.name(),
          TableIndex::name,
          index -> matches(given.definition(), index.definition()));
      kept.add(given);
    }
    return kept;
  }

  private static boolean matches(GlobalIndex given, GlobalIndex index) {
    return Objects.equals(given.vector(), index.vector())
        && given.projection() == index.projection()
        && given.projectedNames().equals(index.projectedNames());
  }

  /// Returns the index's capacity, or the table's if the billing mode has changed. An index always
  /// uses its table's billing mode.
  private TableCapacity inherited(TableIndex index) {
    return index.capacity().mode() == capacity.mode()
        ? index.capacity().withDefaultWarm()
        : capacity;
  }

  /// Removes and returns the matching source index, preferring one with the same name.
  private <I> I take(
      List<I> remaining, String name, Function<I, String> nameOf, Predicate<I> matches) {
    claim(name);
    I found =
        Stream.concat(
                remaining.stream().filter(each -> nameOf.apply(each).equals(name)),
                remaining.stream())
            .filter(matches)
            .findFirst()
            .orElseThrow(() -> unknown(name));
    remaining.remove(found);
    return found;
  }

  private void claim(String name) {
    if (!names.add(name)) {
      throw ApiException.validation(INVALID + "Duplicate index name: " + name);
    }
  }

  private static boolean matches(Members given, LocalIndex index) {
    return areKeys(given.need(LocalIndexRules.KEYS), index.keys().attributes(), 1)
        && isProjection(
            given.need(LocalIndexRules.PROJECTION), index.projection(), index.nonKeyAttributes());
  }

  private static boolean matches(GlobalIndexShape.IndexSpec given, GlobalIndex index) {
    return areKeys(given.keys(), index.keys().own(), index.keys().partition().size())
        && given.projection() != null
        && isProjection(given.projection(), index.projection(), index.nonKeyAttributes());
  }

  /// @param partitionKeyCount the number of leading keys that form the partition key
  private static boolean areKeys(
      List<Members> elements, List<KeyAttribute> keys, int partitionKeyCount) {
    boolean areSame = elements.size() == keys.size();
    for (int i = 0; areSame && i < keys.size(); i++) {
      areSame =
          elements.get(i).need(KeyElement.NAME).equals(keys.get(i).name())
              && elements
                  .get(i)
                  .need(KeyElement.TYPE)
                  .equals(i < partitionKeyCount ? "HASH" : "RANGE");
    }
    return areSame;
  }

  private static boolean isProjection(
      Members given, LocalIndex.Projection projection, List<String> attributes) {
    return projection.name().equals(given.get(Projection.TYPE, "ALL"))
        && given.get(Projection.ATTRIBUTES, List.of()).stream()
            .sorted()
            .toList()
            .equals(attributes.stream().sorted().toList());
  }

  private static ApiException unknown(String index) {
    return ApiException.validation(
        INVALID
            + "Index "
            + index
            + " does not match a secondary index that existed in the source table and cannot be"
            + " created during the restore operation.");
  }
}

package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The replicas that have not been refilled since this region was put back to an earlier copy, in
/// the system item `replica-fences`. Thread-safe. Methods block.
public final class Fences {
  private static final Codec<List<Fence>> CODEC =
      new Codec<>(
          fences -> new ItemFields().putList("fences", fences, Fence::encode),
          item -> item.list("fences", Fence::decode));

  /// The state of one replica.
  ///
  /// @param table the ID of the local table
  /// @param generation the latest generation that the abandoned history may have had; [#UNKNOWN]
  ///   until every region has responded
  /// @param sinceMicros the replica's own versions from this time on are newer than the copy
  public record Fence(long table, long generation, long sinceMicros) {
    public static final long UNKNOWN = Long.MAX_VALUE;

    /// Whether the passes of a membership refill the replica, because they all began after it was
    /// put back.
    public boolean isRefilledBy(long membership) {
      return membership > generation;
    }

    private AttributeValue encode() {
      return new ItemFields()
          .put("id", table)
          .put("generation", generation)
          .put("since", sinceMicros)
          .toValue();
    }

    private static Fence decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Fence(item.number("id"), item.number("generation"), item.number("since"));
    }
  }

  private final SystemRecord<List<Fence>> record;

  public Fences(SystemTable items) {
    this.record = new SystemRecord<>(items, "replica-fences", CODEC);
  }

  public @Nullable Fence find(long table) {
    return record.getOrElse(List.of()).stream()
        .filter(each -> each.table == table)
        .findFirst()
        .orElse(null);
  }

  /// Fences the tables. A refill that is in progress starts again.
  public void add(List<Table> tables, long sinceMicros) {
    record.update(
        List.of(),
        fences -> {
          Map<Long, Fence> next = new TreeMap<>();
          fences.forEach(each -> next.put(each.table, each));
          for (Table table : tables) {
            next.compute(
                table.id(),
                (id, known) ->
                    new Fence(
                        id,
                        Fence.UNKNOWN,
                        known == null ? sinceMicros : Math.min(sinceMicros, known.sinceMicros)));
          }
          return List.copyOf(next.values());
        });
  }

  /// Has no effect if the fence has changed.
  public void replace(Fence seen, Fence next) {
    record.update(
        List.of(), fences -> fences.stream().map(each -> each.equals(seen) ? next : each).toList());
  }

  public void removeIf(Predicate<Fence> filter) {
    record.update(List.of(), fences -> fences.stream().filter(filter.negate()).toList());
  }
}

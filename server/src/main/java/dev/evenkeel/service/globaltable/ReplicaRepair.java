package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Compares the versions of all replicas in key order, and rewrites each damaged item from one
/// region's copy. It does not depend on the findings of passes, whose number is limited. Blocks.
public final class ReplicaRepair {
  /// The time after which a call returns its position, well before a client times out.
  private static final Duration CALL_DURATION = Duration.ofSeconds(15);

  private final RegionContext region;
  private final ItemReceiver items;
  private final Table table;
  private final GlobalTable global;

  /// @param next the position at which the repair continues; empty at the end
  public record Result(long damaged, Bytes next) {}

  /// The damaged items from a position up to `next`, with the entries of the replicas that have
  /// one.
  private record Page(SortedMap<Bytes, List<VersionPage.Entry>> damaged, Bytes next) {}

  ReplicaRepair(RegionContext region, ItemReceiver items, Table table, GlobalTable global) {
    this.region = region;
    this.items = items;
    this.table = table;
    this.global = global;
  }

  /// @param source null to count the damaged items without changing them
  Result run(GlobalDefinition.@Nullable Replica source, Bytes from)
      throws IOException, InterruptedException {
    long started = region.time().monotonicNanos();
    long damaged = 0;
    Bytes next = from;
    do {
      Page page = confirmed(next);
      List<BinaryItem> keys = new ArrayList<>();
      for (Bytes place : page.damaged.keySet()) {
        keys.add(StoredKeys.keyAt(table.schema().keys(), place));
      }
      for (int i = 0; source != null && i < keys.size(); i += PeerMessage.KEYS_MAX) {
        rewrite(source, keys.subList(i, Math.min(keys.size(), i + PeerMessage.KEYS_MAX)));
      }
      damaged += keys.size();
      next = page.next;
    } while (next.length() > 0
        && region.time().monotonicNanos() - started < CALL_DURATION.toNanos());
    return new Result(damaged, next);
  }

  /// The replicas are read at different moments, so a difference counts only if it is seen twice.
  private Page confirmed(Bytes from) throws IOException, InterruptedException {
    Page first = compare(from, VersionReader.EMPTY);
    if (first.damaged.isEmpty()) {
      return first;
    }
    Page second = compare(from, first.next);
    second.damaged.entrySet().retainAll(first.damaged.entrySet());
    return second;
  }

  private Page compare(Bytes from, Bytes to) throws IOException, InterruptedException {
    SortedMap<Bytes, List<VersionPage.Entry>> copies = new TreeMap<>();
    long floor = Long.MAX_VALUE;
    Bytes end = to;
    for (GlobalDefinition.Replica replica : global.definition().replicas()) {
      VersionPage page = new VersionReader(region, items, table, global).read(replica, from, end);
      page.entries()
          .forEach(
              entry -> copies.computeIfAbsent(entry.place(), _ -> new ArrayList<>()).add(entry));
      floor = Math.min(floor, page.floor());
      end = page.next().length() == 0 ? end : page.next();
    }
    if (end.length() > 0) {
      copies.tailMap(end).clear();
    }
    long settled = floor;
    copies.values().removeIf(entries -> !isDamaged(entries, settled));
    return new Page(copies, end);
  }

  /// An older version is not damage here, because a link or a pass replaces it.
  private boolean isDamaged(List<VersionPage.Entry> entries, long floor) {
    VersionPage.Entry newest =
        Collections.max(entries, Comparator.comparing(VersionPage.Entry::version));
    boolean isMissing =
        entries.size() < global.definition().replicas().size()
            && !newest.isDeleted()
            && newest.version().micros() <= floor;
    return isMissing
        || entries.stream()
            .anyMatch(each -> each.version().equals(newest.version()) && !each.equals(newest));
  }

  private void rewrite(GlobalDefinition.Replica source, List<BinaryItem> keys)
      throws IOException, InterruptedException {
    if (source.number() == global.self().number()) {
      items.rewrite(table, keys);
    } else {
      region
          .client()
          .call(source, new PeerMessage.Rewrite(link(source), keys), PeerMessage.Done.class);
    }
  }

  private PeerMessage.Link link(GlobalDefinition.Replica replica) {
    return PeerClient.link(table.name(), global, replica);
  }
}

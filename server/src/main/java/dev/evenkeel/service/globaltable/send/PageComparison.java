package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.replication.partition.VersionScan;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compares one page of a pass with the peer, and sends the versions that the peer is missing.
///
/// Items that only the peer has are left to the peer's own pass. A difference above the peer's
/// floor may be a write in flight. Only one at or below the floor is damage, unless it is an
/// expiry.
final class PageComparison {
  private final Sender sender;

  /// The digests omit the tombstones up to this time.
  private final long floor;

  private final List<VersionPage.Entry> entries = new ArrayList<>();

  /// The item of each entry.
  private final List<VersionedItem> items = new ArrayList<>();

  private final List<VersionedItem> newer = new ArrayList<>();
  private final List<Damage> damage = new ArrayList<>();

  private PageComparison(
      Sender sender, VersionScan.Result read, Predicate<VersionPage.Entry> isCompared) {
    this.sender = sender;
    for (int i = 0; i < read.items().size(); i++) {
      VersionPage.Entry entry = read.page().entries().get(i);
      if (isCompared.test(entry)) {
        entries.add(entry);
        items.add(read.items().get(i));
      }
    }
    // A peer that is being filled needs an expiry even if the item has not arrived there yet.
    boolean hasExpiries = entries.stream().anyMatch(entry -> entry.version().isExpiry());
    this.floor = hasExpiries ? ReplicationState.NO_FLOOR : read.page().floor();
  }

  /// Compares everything except the tombstones that every region is known to have received.
  static PageComparison of(Sender sender, VersionScan.Result read) {
    return new PageComparison(
        sender,
        read,
        entry -> entry.version().isExpiry() || !entry.isCollectable(read.page().floor()));
  }

  static PageComparison ofExpiries(Sender sender, VersionScan.Result read) {
    return new PageComparison(sender, read, entry -> entry.version().isExpiry());
  }

  /// Returns the damage that was found. Blocks.
  List<Damage> run() throws IOException, InterruptedException {
    int compared = 0;
    while (compared < entries.size()) {
      compared = compareFrom(compared);
    }
    if (!sender.outbox().send(newer).join()) {
      throw new IOException("the peer has not acknowledged a page");
    }
    return damage;
  }

  /// Compares entries for as far as one response reaches, and returns the index of the next one.
  private int compareFrom(int first) throws IOException, InterruptedException {
    List<VersionPage.Entry> rest = entries.subList(first, entries.size());
    PeerMessage response =
        sender
            .outbox()
            .call(
                new PeerMessage.Compare(
                    sender.outbox().link(),
                    rest.getFirst().place(),
                    after(rest.getLast()),
                    floor,
                    PeerMessage.Compare.digest(rest, floor)));
    if (response instanceof PeerMessage.Done) {
      return entries.size();
    }
    if (!(response instanceof PeerMessage.Different(var page)) || !covers(page, rest.getFirst())) {
      throw new IOException("unexpected response to a comparison");
    }
    Map<Bytes, VersionPage.Entry> theirs = new HashMap<>();
    page.entries().forEach(entry -> theirs.put(entry.place(), entry));
    int next = first;
    for (; next < entries.size() && covers(page, entries.get(next)); next++) {
      compare(next, theirs.get(entries.get(next).place()), page.floor());
    }
    return next;
  }

  private static boolean covers(VersionPage page, VersionPage.Entry entry) {
    return page.next().length() == 0 || entry.place().compareTo(page.next()) < 0;
  }

  private void compare(int index, VersionPage.@Nullable Entry theirs, long theirFloor)
      throws IOException {
    VersionPage.Entry own = entries.get(index);
    boolean isSettled = own.version().micros() <= theirFloor;
    if (theirs == null) {
      if (!isSettled) {
        newer.add(items.get(index));
      } else if (!own.isDeleted()) {
        report(Damage.Kind.MISSING, index);
      }
    } else if (own.version().isAbove(theirs.version())) {
      newer.add(items.get(index));
      if (isSettled && !own.version().isExpiry()) {
        report(Damage.Kind.OUTDATED, index);
      }
    } else if (own.version().equals(theirs.version()) && !own.equals(theirs)) {
      report(Damage.Kind.DIFFERENT, index);
    }
  }

  /// Reports an entry unless it has changed here. The peer may already have collected its
  /// successor.
  private void report(Damage.Kind kind, int index) throws IOException {
    VersionPage.Entry own = entries.get(index);
    if (damage.size() < LinkState.DAMAGE_MAX
        && sender.read(own.place(), after(own), 1).page().entries().contains(own)) {
      sender.context().hit("global.damage-found");
      damage.add(
          new Damage(
              kind,
              VersionedItem.key(sender.outbox().table().keys(), items.get(index).attributes())));
    }
  }

  private static Bytes after(VersionPage.Entry entry) {
    return new Bytes(StoredKeys.successor(entry.place().array()));
  }
}

package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The paired regions and open invitations, in the system item `peers`. Thread-safe. Methods may
/// block.
public final class PeerStore {
  private static final String KEY = "peers";

  private static final Codec<State> CODEC =
      new Codec<>(
          state ->
              new ItemFields()
                  .putList("peers", state.peers, PairedRegion::encode)
                  .putList("invitations", state.invitations, Invitation::encode),
          item ->
              new State(
                  item.list("peers", PairedRegion::decode),
                  item.list("invitations", Invitation::decode)));

  /// A key that can only pair a region.
  ///
  /// @param issuer the cluster secret from which the key is derived
  record Invitation(String keyId, String issuer, long expiresMillis) {
    private AttributeValue encode() {
      return new ItemFields()
          .put("key", keyId)
          .put("issuer", issuer)
          .put("expires", expiresMillis)
          .toValue();
    }

    private static Invitation decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Invitation(item.text("key"), item.text("issuer"), item.number("expires"));
    }
  }

  record State(List<PairedRegion> peers, List<Invitation> invitations) {
    static final State NONE = new State(List.of(), List.of());

    @Nullable PairedRegion find(Predicate<PairedRegion> filter) {
      return peers.stream().filter(filter).findFirst().orElse(null);
    }

    @Nullable Invitation invitation(String keyId) {
      return invitations.stream().filter(each -> each.keyId.equals(keyId)).findFirst().orElse(null);
    }

    State without(String region) {
      return new State(
          peers.stream().filter(each -> !each.region().equals(region)).toList(), invitations);
    }

    State with(PairedRegion peer) {
      return new State(
          Stream.concat(without(peer.region()).peers.stream(), Stream.of(peer))
              .sorted(Comparator.comparing(PairedRegion::region))
              .toList(),
          invitations);
    }
  }

  private final SystemRecord<State> record;
  private final CatalogueRefresher refresher;

  /// Orders reads and writes, so that the cached state never goes back.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile State cached = State.NONE;
  private volatile boolean isStale = true;

  public PeerStore(SystemTable items, Catalogue catalogue, CatalogueRefresher refresher) {
    this.record = new SystemRecord<>(items, KEY, CODEC);
    this.refresher = refresher;
    catalogue.onItemChange(KEY::equals, () -> isStale = true);
  }

  /// Returns the result of a lookup. It uses the cache, and reads the latest state before it
  /// returns null.
  <T> @Nullable T find(Function<State, @Nullable T> lookup) {
    @Nullable T found = lookup.apply(isStale ? read() : cached);
    if (found == null) {
      // The refresher limits the rate, which matters because the caller may not be authenticated.
      refresher.catchUp();
      found = lookup.apply(isStale ? read() : cached);
    }
    return found;
  }

  State read() {
    return update(UnaryOperator.identity());
  }

  State update(UnaryOperator<State> change) {
    lock.lock();
    try {
      isStale = false;
      cached = record.update(State.NONE, change);
      return cached;
    } catch (ApiException e) {
      isStale = true;
      throw e;
    } finally {
      lock.unlock();
    }
  }
}

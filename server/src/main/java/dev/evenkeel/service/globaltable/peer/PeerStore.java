package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.CachedRecord;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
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

  private final CachedRecord<State> record;
  private final CatalogueRefresher refresher;

  public PeerStore(SystemTable items, Catalogue catalogue, CatalogueRefresher refresher) {
    this.record = new CachedRecord<>(items, catalogue, KEY, CODEC, State.NONE);
    this.refresher = refresher;
  }

  /// Reads the paired regions without a cache.
  public static List<PairedRegion> peersIn(SystemTable items) {
    return new SystemRecord<>(items, KEY, CODEC).getOrElse(State.NONE).peers;
  }

  /// Ends all pairings and invitations, if a condition still holds once they have been read.
  public static void removeAll(SystemTable items, BooleanSupplier condition) {
    new SystemRecord<>(items, KEY, CODEC)
        .update(State.NONE, it -> condition.getAsBoolean() ? State.NONE : it);
  }

  /// Returns the result of a lookup. It uses the cache, and reads the latest state before it
  /// returns null.
  <T> @Nullable T find(Function<State, @Nullable T> lookup) {
    @Nullable T found = lookup.apply(record.cached());
    if (found == null) {
      // The refresher limits the rate, which matters because the caller may not be authenticated.
      refresher.catchUp();
      found = lookup.apply(record.cached());
    }
    return found;
  }

  State read() {
    return record.read();
  }

  State update(UnaryOperator<State> change) {
    return record.update(change);
  }
}

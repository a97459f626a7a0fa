package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.policy.Access;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// What a valid request has done with items. It contains whole items, so it is kept only until the
/// response. Thread-safe.
final class CallEffects {
  /// A write that was applied.
  ///
  /// @param before the item that it replaced; [Lookup#ON_DISK] if that is unknown
  record Change(ItemWrite write, Lookup before) {
    @Nullable BinaryItem oldItem() {
      return before instanceof Lookup.Found found ? BinaryItem.wrap(found.value()) : null;
    }
  }

  final Members request;
  final List<Access> accesses;
  private final Queue<KeyScope> reads = new ConcurrentLinkedQueue<>();
  private final Queue<Change> attempts = new ConcurrentLinkedQueue<>();
  private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

  CallEffects(Members request, List<Access> accesses) {
    this.request = request;
    this.accesses = accesses;
  }

  void onRead(KeyScope scope) {
    reads.add(scope);
  }

  void beforeWrite(ItemWrite write, Lookup before) {
    if (write.change() instanceof ItemWrite.Change.Check) {
      reads.add(KeyScope.of(write));
    } else {
      attempts.add(new Change(write, before));
    }
  }

  @SuppressWarnings("ReferenceEquality") // To compare whole items would be slow.
  void afterWrite(ItemWrite write) {
    for (Change attempt : attempts) {
      if (attempt.write == write) {
        changes.add(attempt);
      }
    }
  }

  Collection<KeyScope> reads() {
    return reads;
  }

  Collection<Change> changes() {
    return changes;
  }

  Footprint footprint() {
    return new Footprint(
        List.copyOf(reads), attempts.stream().map(each -> KeyScope.of(each.write)).toList());
  }
}

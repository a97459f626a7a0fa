package dev.evenkeel.control.epoch;

import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Migrates the state in which release 0.6.0 was still reacting to a recovery or a copy. Blocks.
record UnfinishedChanges(EpochContext context) {
  /// The IDs of the replicas that were waiting to be refilled from their peers.
  private static final Codec<List<Long>> FENCES =
      new Codec<>(
          _ -> new ItemFields(),
          item -> item.list("fences", fence -> ItemFields.of(fence).number("id")));

  /// @param current the epoch, which is neither stopped nor pending
  /// @return whether the epoch has changed
  boolean migrate(Epoch current) {
    SystemRecord<List<Long>> fences =
        new SystemRecord<>(context.system(), "replica-fences", FENCES);
    SystemRecord.@Nullable Stored<List<Long>> fenced = fences.read();
    if (fenced != null && !fenced.value().isEmpty()) {
      context.history().forgetWitnesses();
      fenced.value().forEach(this::outdate);
      fences.delete(fenced);
    }
    if (!context.hosts().precedesRecovery()) {
      return false;
    }
    long now = context.region().peers().time().wallMillis();
    Epoch recovered = current.next(context.history().timeline().id(), Epoch.Reason.RECOVERY, now);
    Epoch.in(context.system()).update(Epoch.FIRST, it -> it.equals(current) ? recovered : it);
    return true;
  }

  private void outdate(long id) {
    @Nullable Table table = context.catalogue().owner(id);
    if (table != null) {
      context
          .catalogue()
          .change(
              table.name(),
              it -> {
                @Nullable GlobalTable global = it.global();
                return it.id() == id && global != null ? it.withGlobal(global.outdated()) : it;
              });
    }
  }
}

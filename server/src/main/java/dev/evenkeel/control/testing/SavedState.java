package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A state to which a reset or a sweep returns.
///
/// @param streamStarts the creation time of each table's stream, which is part of its ARN
/// @param history the writes that reads may still miss
record SavedState(
    TestSession.Snapshot tables,
    Map<String, Long> streamStarts,
    List<IamEntity> identities,
    List<WriteHistory.Entry> history) {
  static SavedState of(
      TestSession.Snapshot tables, ControlledDatabase database, List<WriteHistory.Entry> history) {
    Map<String, Long> streamStarts = new TreeMap<>();
    for (Table table : database.tables()) {
      @Nullable StreamSettings stream = table.derivedState().streams().current();
      if (stream != null) {
        streamStarts.put(table.name(), TableStreams.createdMillis(stream.label()));
      }
    }
    List<IamEntity> identities =
        Stream.of(IamEntity.Kind.values())
            .flatMap(kind -> database.identities().view().all(kind).stream())
            .toList();
    return new SavedState(tables, streamStarts, identities, history);
  }
}

package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns.TableOrStream;
import dev.evenkeel.platform.environment.Clock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Reads and changes the tags and policies of tables and streams.
record MetadataStore(TableResolver tables, Clock clock) {
  /// Keeps a table with many disabled streams within the size of a catalogue entry.
  private static final int STREAMS_CHARS_MAX = 48_000;

  /// @throws ApiException a ValidationException unless this is the ARN of a table or stream
  TableOrStream parse(String arn) {
    return tables.arns().resource(arn);
  }

  /// @throws ApiException a ResourceNotFoundException if the table or stream does not exist
  ResourceMetadata get(TableOrStream target) {
    @Nullable String label = target.stream();
    if (label != null && tables.find(target.table()) == null) {
      throw noStream(target.table(), label);
    }
    return get(tables.named(target.table()), label);
  }

  /// Whether the table or stream exists, and is not being deleted.
  boolean exists(TableOrStream target) {
    @Nullable Table table = tables.find(target.table());
    @Nullable String label = target.stream();
    return table != null
        && table.status() != Table.Status.DELETING
        && (label == null || hasStream(table, label));
  }

  private boolean hasStream(Table table, String label) {
    return table.derivedState().streams().all(clock.wallMillis()).stream()
        .anyMatch(each -> each.label().equals(label));
  }

  private static ApiException noStream(String table, String label) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_NOT_FOUND,
        "Requested resource not found: Stream: " + label + " not found for Table: " + table);
  }

  private ResourceMetadata get(Table table, @Nullable String label) {
    if (label == null) {
      return new ResourceMetadata(table.tags(), table.policy());
    }
    if (!hasStream(table, label)) {
      throw noStream(table.name(), label);
    }
    return table.derivedState().streams().metadata(label);
  }

  /// Applies a change and returns the result.
  ///
  /// @param change receives the latest state of the table and of the target's metadata
  ResourceMetadata change(
      TableOrStream target, BiFunction<Table, ResourceMetadata, ResourceMetadata> change) {
    Table changed =
        tables.change(
            target.table(),
            table ->
                with(table, target.stream(), change.apply(table, get(table, target.stream()))));
    return get(changed, target.stream());
  }

  /// Returns the table with new metadata for itself or for one of its streams.
  Table with(Table table, @Nullable String label, ResourceMetadata next) {
    if (label == null) {
      return table.withTags(next.tags()).withPolicy(next.policy());
    }
    Table changed = table.withDerivedState(state -> state.withStreamMetadata(label, next));
    if (changed.derivedState().streams().metadata().values().stream()
            .mapToInt(MetadataStore::chars)
            .sum()
        > STREAMS_CHARS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "The tags and policies of the streams of table "
              + table.name()
              + " exceed "
              + STREAMS_CHARS_MAX
              + " characters; remove those of disabled streams");
    }
    return changed;
  }

  private static int chars(ResourceMetadata metadata) {
    return (metadata.policy() == null ? 0 : metadata.policy().document().length())
        + metadata.tags().entrySet().stream()
            .mapToInt(tag -> tag.getKey().length() + tag.getValue().length())
            .sum();
  }
}

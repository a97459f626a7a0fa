package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.frontend.api.Arns.TableOrStream;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.service.stream.TableStream;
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
    return get(tables.named(target.table()), target.stream());
  }

  private ResourceMetadata get(Table table, @Nullable String label) {
    if (label == null) {
      return new ResourceMetadata(table.tags(), table.policy());
    }
    TableStreams streams = table.derivedState().streams();
    if (streams.all(clock.wallMillis()).stream().noneMatch(each -> each.label().equals(label))) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Stream: "
              + TableStream.arn(table.arn(), label)
              + " not found");
    }
    return streams.metadata(label);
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

package dev.evenkeel.archive;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Table;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// The point-in-time restores that still read their source's log. A restore may name a time that is
/// not archived yet, so the source has to be archived up to that time before it is deleted.

public record PendingRestores(List<Restoration> all) {
  public static PendingRestores of(Catalogue catalogue) {
    return new PendingRestores(
        catalogue.tables().stream()
            .filter(Table::isLoading)
            .map(table -> Objects.requireNonNull(table.restoration()))
            .filter(restoration -> restoration.backupArn().isEmpty())
            .toList());
  }

  /// Up to when the table's log is needed, in µs since 1970; 0 if no restore needs it.
  public long neededMicros(Table source) {
    return all.stream()
        .filter(each -> each.sourceArn().equals(source.arn()))
        // An earlier time belongs to an earlier table of the same name.
        .filter(each -> each.asked() >= source.identity().createdMillis())
        .mapToLong(each -> TimeUnit.MILLISECONDS.toMicros(each.asked() + 1))
        .max()
        .orElse(0);
  }
}

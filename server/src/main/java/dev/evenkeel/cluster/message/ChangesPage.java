package dev.evenkeel.cluster.message;

import java.util.List;

/// A page of change records, with the metadata needed to interpret them.
///
/// @param records in log order
/// @param applied the applied slot before the read; the page has every record from the requested
///   position through this slot, unless it reached the requested limit
/// @param trimmed the position up to which records may have been trimmed
/// @param streams the streams that the partition knows about
public record ChangesPage(
    List<ChangeRecord> records, long applied, ChangePosition trimmed, List<StreamSpan> streams) {
  public ChangesPage {
    records = List.copyOf(records);
    streams = List.copyOf(streams);
  }
}

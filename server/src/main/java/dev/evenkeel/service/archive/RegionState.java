package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.model.Backup;
import java.util.List;
import java.util.Map;

/// What can be restored of a lost region.
///
/// @param system the catalogue at that state
/// @param moments the state of each table that the archive can supply, by table ID
/// @param losses why the archive cannot supply each other table that served clients, by table ID
/// @param description completes the phrase "as of"
/// @param warnings the promises that the state may not keep
public record RegionState(
    SystemTableSnapshot system,
    Map<Long, Backup.Moment> moments,
    Map<Long, String> losses,
    String description,
    List<String> warnings) {}

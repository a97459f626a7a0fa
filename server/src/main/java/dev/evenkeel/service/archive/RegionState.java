package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.model.Backup;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What can be restored of a lost region.
///
/// @param system the catalogue at that state
/// @param moments the state of each table that the archive can supply, by table ID
/// @param losses why the archive cannot supply each other table that served clients, by table ID
/// @param description completes the phrase "as of"
/// @param micros the state has every write before this time; null if no such time is known
/// @param isTimeDoubtful whether the region's clock may not have shown that time
/// @param isCutProven whether the logs show that every transaction is whole
/// @param warnings the promises that the state may not keep
public record RegionState(
    SystemTableSnapshot system,
    Map<Long, Backup.Moment> moments,
    Map<Long, String> losses,
    String description,
    @Nullable Long micros,
    boolean isTimeDoubtful,
    boolean isCutProven,
    List<String> warnings) {}

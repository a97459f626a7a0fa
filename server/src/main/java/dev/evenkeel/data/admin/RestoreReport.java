package dev.evenkeel.data.admin;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What `RestoreRegion` or `RestoreFromSource` restores. The `message` beside it says the same for
/// people.
///
/// @param time the tables have every write before this time, in seconds since the epoch; null for
///   backups, and if the source's clock was too wrong to name one
/// @param tables the names of the new tables
/// @param skipped why each other table is not restored, by its name
/// @param mayMissWrites whether the source's clock may not have shown that time
/// @param mayHavePartialTransactions whether a recent part of the log is missing
/// @param problems the parts of the request that are not carried out, or may be incomplete; null if
///   there are none
public record RestoreReport(
    @Nullable Long time,
    List<String> tables,
    Map<String, String> skipped,
    boolean mayMissWrites,
    boolean mayHavePartialTransactions,
    @Nullable List<String> problems) {}

/// The lifecycle of tables and their partitions.
///
/// An API request only updates the catalogue and returns. The work happens here. Each `Reconciler`
/// repeatedly finds tables that are not in their desired state and advances each by one step:
///
/// | Status   | Step                               | Result  |
/// |----------|------------------------------------|---------|
/// | CREATING | open the partitions                | ACTIVE  |
/// | UPDATING | apply the pending capacity         | ACTIVE  |
/// | DELETING | drop the partitions and their data | removed |
///
/// The initial location of a table's replicas is decided once (`Placement`). If a deleted table had
/// a stream, its partitions are retired instead of dropped: their items are deleted, but the stream
/// stays readable for a day (`DeletedTableCleaner`). A node that was unreachable when a partition
/// was dropped deletes its replica later (`OrphanReplicaCleaner`).
@NullMarked
package dev.evenkeel.control.autoadmin.table;

import org.jspecify.annotations.NullMarked;

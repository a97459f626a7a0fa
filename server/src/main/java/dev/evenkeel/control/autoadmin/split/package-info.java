/// Decides when and where to split partitions: for size ([SizeSplitter]), for load ([LoadSplitter])
/// and ahead of planned throughput ([PreSplitter]).
///
/// A split is planned in the catalogue, executed by `SplitCoordinator`, and complete when
/// `SplitParentCleaner` has dropped the parent partition.
@NullMarked
package dev.evenkeel.control.autoadmin.split;

import org.jspecify.annotations.NullMarked;

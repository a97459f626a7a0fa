/// Checks that this version can open data directories written by released versions.
///
/// ```
/// src/test/resources/released/RELEASE/FORM.tar.xz ─▶ Archive ─▶ ReleasedRegion ─▶ WrittenData
/// ```
///
/// An archive's name identifies its contents ([Form]): a single-process cluster that was shut down
/// gracefully or killed, a single-zone cluster, a three-process cluster, or access keys only. All
/// clusters hold the same data, [WrittenData]. Releases from 0.2.0 on also hold the split table
/// that [ReleasedPartitionsTest] checks. To cover another release, add a directory of its archives;
/// no code changes are needed.
@NullMarked
package dev.evenkeel.conformance.released;

import org.jspecify.annotations.NullMarked;

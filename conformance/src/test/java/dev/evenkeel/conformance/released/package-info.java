/// Checks that this version can open data directories written by released versions.
///
/// ```
/// src/test/resources/released/RELEASE/FORM.tar.xz ─▶ Archive ─▶ ReleasedRegion ─▶ WrittenData
/// ```
///
/// An archive's name identifies its contents ([Form]). All clusters of one region hold the same
/// data, [WrittenData]. From release 0.2.0 on, they also hold the split table that
/// [ReleasedPartitionsTest] describes. [ReleasedRegionsTest] checks the directories with two
/// regions, and [ReleasedDerivedDataTest] those with a vector index and a trigger.
/// [ReleasedEncryptedDataTest] checks those with an encrypted archive. To cover another release,
/// add a directory of its archives; no code changes are needed.
@NullMarked
package dev.evenkeel.conformance.released;

import org.jspecify.annotations.NullMarked;

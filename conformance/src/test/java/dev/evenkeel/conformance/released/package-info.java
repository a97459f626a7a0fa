/// Checks that this version can open data directories written by released versions.
///
/// ```
/// src/test/resources/released/RELEASE/FORM.tar.xz ─▶ Archive ─▶ ReleasedRegion ─▶ WrittenData, Notes
/// ```
///
/// An archive's name identifies its contents ([Form]). To cover another release, add a directory of
/// its archives; no code changes are needed. Never change an archive: if a test cannot open one, a
/// user cannot open their data.
///
/// ## Tables and features
///
/// The forms `region`, `killed`, `single` and `nodes` hold the same data, [WrittenData]. From
/// release 0.2.0 on, they also hold the split table that [ReleasedPartitionsTest] describes.
/// [ReleasedRegionsTest] checks the directories with two regions, and [ReleasedDerivedDataTest]
/// those with a vector index and a trigger. [ReleasedEncryptedDataTest] checks those with an
/// encrypted archive.
///
/// ## Operational states
///
/// From release 0.6.0 on, `src/test/samples/write.py` drives the release's own build into the
/// states below, and [ReleasedStatesTest] opens them. Each has the table `notes`, written in named
/// batches ([Notes]). `facts.properties` holds the times and IDs that were only known then.
///
/// - `configured`: After the batch `first`, the table has an active Kinesis destination. The
///   cluster has three settings, and a fourth was reset. Its access keys are a root key, a
///   read-only key, a removed key and the key of an IAM user that may only put items.
/// - `retained`: After `first`, the clock was an hour ahead for the batch `ahead`, and right again
///   for `corrected`, which left a gap. Two hours later came `later`, the deletion of the table
///   `dropped`, `last` and a snapshot. After 40 days, the history of `notes` and the final backup
///   of `dropped` had expired, and an operator kept both.
/// - `recovered`: Three nodes got `first`, a backup and `second`. Node 1 was recovered alone, and
///   two empty nodes joined it before `recovered`. `former-node-2` is a lost node's directory.
/// - `undone`: After the same recovery, node 1 alone got `abandoned`. It was then emptied, and the
///   two former members were unblocked and got `undone`. The archive has the abandoned timeline.
/// - `refilling`: `eu-west-1` was copied after `first` and `deleted`. The regions then wrote `east`
///   and `west`, and removed `deleted`. The copy was put back, and the link was cut in the middle
///   of the refill. The fenced replica still has `deleted`, and has accepted `fenced`.
/// - `unfinalized`: Three nodes of the release before got `first` and a backup. The release itself
///   added `second`, a backup and `third`, at the older cluster version.
///
/// A sample must not change its behaviour as the calendar advances. The script therefore runs the
/// servers with a clock that is 500 days behind, so that every retention period has already ended
/// when a test first opens the sample. No sample has a certificate or a session.
///
/// Unpacking a sample makes it a copy of its cluster, which disables triggers, destinations and
/// schedules. No sample can therefore show a delivery that continues across an upgrade.
@NullMarked
package dev.evenkeel.conformance.released;

import org.jspecify.annotations.NullMarked;

/// Lets an operator watch and steer the cluster's jobs.
///
/// The catalogue records which parts of a job are complete. `NodeProgress` adds what the nodes have
/// done since, and `Rates` compares successive results. Nothing is measured unless someone lists
/// the jobs. Retry times and `CrashPauses` are collected in the same way.
@NullMarked
package dev.evenkeel.control.jobs;

import org.jspecify.annotations.NullMarked;

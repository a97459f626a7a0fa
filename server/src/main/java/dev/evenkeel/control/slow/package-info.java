/// Explains slow and failed requests.
///
/// Each request has a `RequestTrace`, which divides its time into stages. [RequestRecorder] counts
/// the stages and keeps the notable requests in [RecentRequests]. [Diagnosis] finds the cause from
/// the longest stage and from the delays in the nodes' heartbeats. [SlowRequestCollector] gathers
/// the results of all processes on demand, without a quorum.
@NullMarked
package dev.evenkeel.control.slow;

import org.jspecify.annotations.NullMarked;

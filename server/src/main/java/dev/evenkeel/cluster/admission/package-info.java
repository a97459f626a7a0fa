/// Admission control: token buckets that limit the throughput of tables, partitions and nodes.
///
/// ```
/// request ─▶ RouterBuckets ────────────▶ replica of the partition
///            buckets per table             PartitionLimiter: per-partition limits
///              │ Usage, every second       NodeLimits ─ LoadShedder: throttling on overload
///              ▼ ▲ Grant                   HotPartitionDetector: when to split for load
///            GlobalAdmission ─ GlobalBucket
///            HashRing: assigns tables to servers
/// ```
///
/// **Routers** take tokens before forwarding a request, then correct the amount to match actual
/// consumption. Requests never wait for tokens: a router keeps its last granted rate until it
/// receives a new one.
///
/// **Global admission control** (GAC) divides a table's rate among the routers according to their
/// demand. It counts consumed capacity, not granted capacity, so an error in one second is
/// corrected in the following seconds. Burst capacity belongs to the table: up to 300 s of unused
/// provisioned throughput. A new table starts with all of it.
///
/// **Nodes** shed load when requests queue up, either at their executors or between proposing a
/// write and applying it ([CommitDelay]). They throttle the heaviest table, and only while another
/// table is in use.
///
/// **Followers** cannot reject a write. They count it and report in their heartbeats which tables
/// they would shed. Leaders then reject that share of writes on their behalf.
///
/// Amounts are in half capacity units, as in [dev.evenkeel.data.model.Capacity]. Times come from
/// the local monotonic clock and are never compared between nodes.
///
/// The API layer computes the capacity that a request consumes and builds the throttling errors.
///
/// Source: "Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database
/// Service", USENIX ATC 2022, section 4.
@NullMarked
package dev.evenkeel.cluster.admission;

import org.jspecify.annotations.NullMarked;

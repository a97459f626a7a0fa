/// Token buckets: how much of a table, a partition and a node may be used.
///
/// ```
/// request ─▶ RouterBuckets ────────────▶ replica of the partition
///            a bucket for each table       PartitionUse: what a partition takes
///              │ Use, each second          NodeLimits ─ Shedding: who gives way on a busy node
///              ▼ ▲ Grant                   Busyness: whether it is to be split
///            GlobalAdmission ─ GlobalBucket
///            HashRing: which server has which table
/// ```
///
/// **Routers** take tokens before a request goes on and correct them by what it consumed. No
/// request waits for anybody: a router goes on with its last rate until it hears another.
///
/// **Global admission control** (GAC) divides a table's rate among the routers by what they want.
/// It counts what was used, not what it granted, so what went wrong in one second is made good in
/// the next ones. Bursts belong to the table: what it leaves of 300 s of its provisioned rate.
///
/// **Nodes** shed load when requests queue: at their executors, or between the proposal of a write
/// and its application ([CommitDelay]). They throttle the heaviest table, and only while another
/// table is in use.
///
/// **Followers** cannot refuse a write. They count it, and their heartbeats say which tables they
/// would shed; leaders then refuse that share for them.
///
/// Amounts are half units, as in [dev.evenkeel.model.Capacity]; times are on the monotonic clock of
/// whoever counts, and never compared between nodes.
///
/// Not here: what a request consumes and how a refusal is worded (`api`).
///
/// Source: "Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database
/// Service", USENIX ATC 2022, section 4.
@NullMarked
package dev.evenkeel.admission;

import org.jspecify.annotations.NullMarked;

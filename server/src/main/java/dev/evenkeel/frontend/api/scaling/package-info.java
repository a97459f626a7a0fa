/// Application Auto Scaling operations for tables and global indexes. On AWS this is a separate
/// service. Evenkeel serves it on the same endpoint, because AWS tools configure auto scaling
/// together with the table.
///
/// ```
/// RegisterScalableTarget ─▶ read or write capacity bounds of a table or index   ┐ stored in
///       PutScalingPolicy ─▶ target utilization                                  │ the
///     PutScheduledAction ─▶ scheduled changes to the bounds                     ┘ catalogue
///                                ScalingLoop adjusts the table every minute
/// DescribeScalingActivities ◀─ the adjustments and their causes
/// ```
///
/// [Scalables] resolves the targets named in requests. Only the `dynamodb` namespace is supported:
/// other namespaces return empty lists and cannot be registered.
///
/// Autoadmin decides when and how far to scale.
///
/// Source: [Application Auto Scaling API
/// reference](https://docs.aws.amazon.com/autoscaling/application/APIReference/)
@NullMarked
package dev.evenkeel.frontend.api.scaling;

import org.jspecify.annotations.NullMarked;

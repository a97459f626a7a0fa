/// Traffic whose results are checked, for `evenkeel gameday` and for the chaos tests.
///
/// Each [Workload] runs clients against all endpoints while faults are injected, and then compares
/// the cluster's data with what those clients observed. A difference is a [Violation].
///
/// - [RegisterWorkload]: all clients read and write the same items. Each item's history must pass
///   the [Linearizability] check, which the simulator uses too.
/// - [BankWorkload]: transactions move money between accounts. Every read must see the full total,
///   and every final balance must match the acknowledged transfers.
/// - [StreamWorkload]: the stream must contain exactly the acknowledged writes, in order, and a
///   global secondary index must converge to the table.
///
/// A client sends each request once ([Session]), because a retry would hide its outcome. A write
/// that got an error or no response may take effect at any later time, and the checks allow for
/// that.
@NullMarked
package dev.evenkeel.tools.workload;

import org.jspecify.annotations.NullMarked;

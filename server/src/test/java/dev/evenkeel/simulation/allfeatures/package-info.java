/// The simulation in which features meet. Several regions run with everything on, while an operator
/// follows the manual and faults interrupt the work. [dev.evenkeel.guarantees] judges what the
/// clients and the operator see.
///
/// A seed determines a [Plan]: a list of steps, each a [Procedure] with some [Trouble]. To cover a
/// new feature, enable it in [CheckedTable] or [Cluster], and add its procedures.
@NullMarked
package dev.evenkeel.simulation.allfeatures;

import org.jspecify.annotations.NullMarked;

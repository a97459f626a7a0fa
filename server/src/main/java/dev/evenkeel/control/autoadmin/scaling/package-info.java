/// Auto scaling and warm throughput.
///
/// Provisioned tables with auto scaling follow their traffic. Every minute, the node that receives
/// all usage reports for a table (`ScalingLoop`) checks whether its capacity should change
/// (`TargetTracker`).
@NullMarked
package dev.evenkeel.control.autoadmin.scaling;

import org.jspecify.annotations.NullMarked;

/// The client workloads, one class each. A scenario runs several at once. Writes carry a unique
/// marker, so that they can be identified in responses and on disk.
@NullMarked
package dev.evenkeel.simulation.workload;

import org.jspecify.annotations.NullMarked;

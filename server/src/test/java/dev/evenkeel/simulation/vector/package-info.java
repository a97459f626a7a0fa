/// Searches vector indexes of a simulated cluster, and compares the results with brute force.
@NullMarked
package dev.evenkeel.simulation.vector;

import org.jspecify.annotations.NullMarked;

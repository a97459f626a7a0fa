/// Measures how the control plane's work grows with the size of a simulated cluster.
@NullMarked
package dev.evenkeel.simulation.scale;

import org.jspecify.annotations.NullMarked;

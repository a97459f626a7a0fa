/// Tests triggers in a simulated cluster, by what their functions receive.
@NullMarked
package dev.evenkeel.simulation.trigger;

import org.jspecify.annotations.NullMarked;

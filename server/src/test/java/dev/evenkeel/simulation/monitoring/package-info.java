/// Scripted simulations of availability, alarms, readiness and logs.
@NullMarked
package dev.evenkeel.simulation.monitoring;

import org.jspecify.annotations.NullMarked;

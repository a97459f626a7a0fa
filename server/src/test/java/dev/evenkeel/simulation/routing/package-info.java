/// Scripted simulations of request routers, their caches and admission control.
@NullMarked
package dev.evenkeel.simulation.routing;

import org.jspecify.annotations.NullMarked;

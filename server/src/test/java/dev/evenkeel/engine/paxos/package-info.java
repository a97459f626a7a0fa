/// Unit and format tests of the Paxos core. The seeded simulation is in the `world` subpackage.
@NullMarked
package dev.evenkeel.engine.paxos;

import org.jspecify.annotations.NullMarked;

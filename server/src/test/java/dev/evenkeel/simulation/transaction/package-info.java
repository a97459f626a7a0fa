/// Scripted simulations of transactions and their ledger.
@NullMarked
package dev.evenkeel.simulation.transaction;

import org.jspecify.annotations.NullMarked;

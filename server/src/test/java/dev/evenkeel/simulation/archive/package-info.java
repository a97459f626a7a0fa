/// Scripted simulations of the archive, backups, restores, exports and imports.
@NullMarked
package dev.evenkeel.simulation.archive;

import org.jspecify.annotations.NullMarked;

/// The operations that start and describe exports and imports. `service.transfer` does the work.
@NullMarked
package dev.evenkeel.frontend.api.transfer;

import org.jspecify.annotations.NullMarked;

/// The operations for the auto scaling of a global table's replicas, and the admin operations for
/// peers and replicas. UpdateTable and DeleteTable are in the `table` package.
@NullMarked
package dev.evenkeel.frontend.api.replica;

import org.jspecify.annotations.NullMarked;

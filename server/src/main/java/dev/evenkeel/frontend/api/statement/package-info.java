/// The PartiQL operations. [StatementPreparation] translates a statement into the request or key
/// ranges of the equivalent item operation, and the item operations' code executes it.
@NullMarked
package dev.evenkeel.frontend.api.statement;

import org.jspecify.annotations.NullMarked;

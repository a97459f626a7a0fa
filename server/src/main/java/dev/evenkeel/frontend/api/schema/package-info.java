/// Parses and validates table definitions: keys, indexes, projections, capacity, streams and
/// encryption. The operations that create, update and restore tables share these rules.
@NullMarked
package dev.evenkeel.frontend.api.schema;

import org.jspecify.annotations.NullMarked;

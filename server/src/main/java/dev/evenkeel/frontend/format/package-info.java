/// The text formats of exports and imports: DynamoDB JSON, Ion and CSV.
@NullMarked
package dev.evenkeel.frontend.format;

import org.jspecify.annotations.NullMarked;

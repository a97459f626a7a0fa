package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One record of a file: either a parsed item or the reason why it could not be parsed.
///
/// @param line the line on which the record starts, counted from 1
/// @param source the original cells or JSON text; empty if the record is too large to keep
/// @param item the item, or null if the record is invalid
/// @param problem why the record is invalid; empty for a valid item
record Entry(long line, List<String> source, AttributeValue.@Nullable M item, String problem) {
  static Entry of(long line, List<String> source, AttributeValue.M item) {
    return new Entry(line, source, item, "");
  }

  static Entry rejected(long line, List<String> source, String problem) {
    return new Entry(line, source, null, problem);
  }
}

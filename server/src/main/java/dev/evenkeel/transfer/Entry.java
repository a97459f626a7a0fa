package dev.evenkeel.transfer;

import dev.evenkeel.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One item of a file, or what stands in its place.
///
/// @param line where it begins, from 1
/// @param source as it stands in the file: the cells of a row, or its JSON; empty if it is too
///   large to keep
/// @param item null when it cannot be read
/// @param problem why not; empty for an item
record Entry(long line, List<String> source, AttributeValue.@Nullable M item, String problem) {
  static Entry of(long line, List<String> source, AttributeValue.M item) {
    return new Entry(line, source, item, "");
  }

  static Entry refused(long line, List<String> source, String problem) {
    return new Entry(line, source, null, problem);
  }
}

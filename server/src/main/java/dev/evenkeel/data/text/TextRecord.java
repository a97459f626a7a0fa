package dev.evenkeel.data.text;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One top-level value of JSON or Ion text, or the malformed text in its place.
///
/// @param line the line on which the record starts, counted from 1
/// @param text null if the record is too large
/// @param isBalanced whether its quotes and brackets delimit exactly one value
/// @param members the members of an object in a [RecordReader.Syntax#JSON_FILE], even of one that
///   is too large; empty if the object is malformed or has many members
public record TextRecord(
    long line,
    long lastLine,
    @Nullable String text,
    boolean isBalanced,
    Map<String, Member> members) {
  /// The start of a member's value.
  public record Member(long offset, char first) {}

  /// Describes a record that is too large or not balanced.
  public String problem() {
    return isBalanced ? SizeLimits.TOO_LARGE : "the quotes or brackets do not match";
  }

  /// Returns the start of an error message, if the record may include the lines of others.
  public String extent() {
    return isBalanced || lastLine == line ? "" : "the record continues to line " + lastLine + ": ";
  }
}

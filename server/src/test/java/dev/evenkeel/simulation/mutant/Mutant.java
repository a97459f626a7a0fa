package dev.evenkeel.simulation.mutant;

import java.util.List;
import java.util.stream.Stream;

/// A plausible or past bug, and the one check that must catch it.
///
/// @param patches applied together, each to a different file
/// @param failure text that the check's failure must contain; whitespace is ignored
public record Mutant(String name, List<Patch> patches, Check check, String failure) {
  /// A mutant that has no check yet.
  public record Draft(String name, List<Patch> patches) {
    /// Adds a [Patch].
    public Draft patch(String file, String right, String wrong) {
      return patch(new Patch(file, right, wrong));
    }

    public Draft patch(Patch more) {
      return new Draft(name, Stream.concat(patches.stream(), Stream.of(more)).toList());
    }

    /// @param test a test method, as `ClassName.methodName`
    /// @param failure a part of the failure's message, or of the test's failing statement
    public Mutant caughtBy(String test, String failure) {
      int dot = test.indexOf('.');
      return caughtBy(new TestMethod(test.substring(0, dot), test.substring(dot + 1)), failure);
    }

    public Mutant caughtBy(Check check, String failure) {
      return new Mutant(name, patches, check, failure);
    }
  }

  boolean isExpected(String found) {
    return found.replaceAll("\\s", "").contains(failure.replaceAll("\\s", ""));
  }

  @Override
  public String toString() {
    return name;
  }
}

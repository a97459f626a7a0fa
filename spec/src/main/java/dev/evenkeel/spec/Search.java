package dev.evenkeel.spec;

import java.util.List;

/// The strategy for exploring the state space.
///
/// @param traces the number of random walks; 0 for a breadth-first search
/// @param depth the maximum length of a walk or depth of the search; 0 for unlimited
/// @param seed the seed for random walks, which makes a run reproducible
record Search(long traces, int depth, long seed) {
  private static final Search EXHAUSTIVE = new Search(0, 0, 0);
  private static final long DEFAULT_SEED = 7;

  /// Parses `exhaustive`, `through DEPTH` or `random TRACES DEPTH [SEED]`.
  static Search parse(List<String> words) {
    return switch (words.getFirst()) {
      case "exhaustive" -> EXHAUSTIVE;
      case "through" -> new Search(0, Integer.parseInt(words.get(1)), 0);
      case "random" ->
          new Search(
              Long.parseLong(words.get(1)),
              Integer.parseInt(words.get(2)),
              words.size() > 3 ? Long.parseLong(words.get(3)) : DEFAULT_SEED);
      default ->
          throw new IllegalArgumentException(
              "search must be exhaustive, through or random: " + words);
    };
  }

  boolean isExhaustive() {
    return traces == 0 && depth == 0;
  }

  boolean isRandom() {
    return traces > 0;
  }

  /// Whether this search can reach every state that the other can, disregarding randomness.
  boolean covers(Search other) {
    return isExhaustive()
        || (isRandom() == other.isRandom() && other.depth > 0 && depth >= other.depth);
  }

  /// Returns the model checker's flags for this search.
  List<String> flags() {
    return isRandom()
        ? List.of("-simulate", "num=" + traces, "-depth", "" + depth, "-seed", "" + seed)
        : List.of();
  }

  @Override
  public String toString() {
    if (isExhaustive()) {
      return "exhaustive";
    }
    return isRandom() ? "random " + traces + " × " + depth : "through depth " + depth;
  }
}

package dev.evenkeel.simulation.seeds;

/// One seed of one scenario.
record Seed(String scenario, long value) {

  /// Parses the result of [#toString].
  static Seed parse(String line) {
    String[] words = line.strip().split("\\s+", -1);
    if (words.length != 2 || !words[1].matches("-?\\d{1,18}")) {
      throw new IllegalArgumentException("invalid seed '" + line + "'; expected SCENARIO NUMBER");
    }
    return new Seed(words[0], Long.parseLong(words[1]));
  }

  String command() {
    return "make simulate SCENARIO=" + scenario + " SEED=" + value;
  }

  @Override
  public String toString() {
    return scenario + " " + value;
  }
}

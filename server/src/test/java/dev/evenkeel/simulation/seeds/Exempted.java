package dev.evenkeel.simulation.seeds;

/// How many checks of one kind were made, and how many of them an exemption has weakened.
public record Exempted(String name, long exempt, long checks) {
  /// With fewer checks, a large share can be chance.
  private static final long CHECKS_MIN = 50;

  /// Parses the result of [#toString].
  static Exempted parse(String word) {
    String[] parts = word.split("[=/]", -1);
    return new Exempted(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2]));
  }

  public Exempted plus(Exempted other) {
    return new Exempted(name, exempt + other.exempt, checks + other.checks);
  }

  /// Whether most checks are exempt, so that a passing search would say little about them.
  boolean isExcessive() {
    return checks >= CHECKS_MIN && 2 * exempt > checks;
  }

  @Override
  public String toString() {
    return name + "=" + exempt + "/" + checks;
  }
}

package dev.evenkeel.simulation.allfeatures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// What a seed does. Each seed uses only a few kinds of procedure and trouble, so that they meet
/// and repeat often.
///
/// Most faults need only two or three features, but a run pays for all that are on. Most plans are
/// therefore small: they are short, have a random third of the parts, and have peers only if they
/// need them.
///
/// @param isUpgraded whether the regions start at the previous cluster version
public record Plan(long seed, int regions, boolean isUpgraded, List<Step> steps, Set<Part> parts) {
  private static final int FULL_ONE_IN = 50;

  /// The trouble begins shortly before or during the procedure.
  ///
  /// @param region the index of the region in which both happen
  public record Step(int region, Procedure procedure, List<Trouble> trouble) {
    boolean needsPeers() {
      return procedure.needsPeers() || trouble.stream().anyMatch(Trouble::needsPeers);
    }
  }

  /// Creates a plan with all parts.
  public Plan(long seed, int regions, boolean isUpgraded, List<Step> steps) {
    this(seed, regions, isUpgraded, steps, EnumSet.allOf(Part.class));
  }

  public static Plan of(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    if (random.nextInt(FULL_ONE_IN) == 0) {
      return full(seed);
    }
    boolean isUpgraded = random.nextInt(6) == 0;
    int regions = random.nextInt(5) == 0 ? 3 : 2;
    int only = region(regions, random);
    List<Step> steps = steps(2, 2, 2, () -> only, random);
    Set<Part> parts = EnumSet.noneOf(Part.class);
    Stream.of(Part.values()).filter(_ -> random.nextInt(3) == 0).forEach(parts::add);
    parts.remove(Part.BUSY_PEERS);
    if (steps.stream().anyMatch(Step::needsPeers) || random.nextInt(6) == 0) {
      return new Plan(seed, regions, isUpgraded, steps, parts);
    }
    List<Step> alone =
        steps.stream().map(each -> new Step(0, each.procedure, each.trouble)).toList();
    return new Plan(seed, 1, isUpgraded, alone, parts);
  }

  /// Returns a long plan with peers and all parts.
  public static Plan full(long seed) {
    RandomGenerator random = new SplittableRandom(seed).split();
    int regions = random.nextInt(3) == 0 ? 3 : 2;
    return new Plan(
        seed,
        regions,
        random.nextInt(6) == 0,
        steps(6, 4, 3, () -> region(regions, random), random));
  }

  /// Prefers the first region, which has several nodes.
  private static int region(int regions, RandomGenerator random) {
    return random.nextBoolean() ? 0 : random.nextInt(regions);
  }

  private static List<Step> steps(
      int count, int procedureKinds, int troubleKinds, IntSupplier region, RandomGenerator random) {
    List<Procedure> procedures = some(List.of(Procedure.values()), procedureKinds, random);
    List<Trouble> trouble = some(List.of(Trouble.values()), troubleKinds, random);
    List<Step> steps = new ArrayList<>();
    while (steps.size() < count) {
      // Each kind gets a turn, but some steps repeat a procedure instead.
      int kind =
          random.nextBoolean() ? steps.size() % procedureKinds : random.nextInt(procedureKinds);
      steps.add(
          new Step(
              region.getAsInt(), procedures.get(kind), some(trouble, random.nextInt(3), random)));
    }
    return steps;
  }

  private static <T> List<T> some(List<T> all, int count, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
  }

  boolean has(Part part) {
    return parts.contains(part);
  }

  /// Whether a region has tables of its own, beside its replica of the global table.
  boolean isBusy(int region) {
    return has(Part.BUSY_PEERS) || steps.stream().anyMatch(step -> step.region == region);
  }

  boolean has(Trouble trouble) {
    return steps.stream().anyMatch(step -> step.trouble.contains(trouble));
  }

  /// Returns the procedures and kinds of trouble that meet in a step, as `PROCEDURE+TROUBLE`.
  public Set<String> pairs() {
    Set<String> pairs = new HashSet<>();
    steps.forEach(step -> step.trouble.forEach(each -> pairs.add(step.procedure + "+" + each)));
    return pairs;
  }

  public static Set<String> allPairs() {
    List<Trouble> trouble = List.of(Trouble.values());
    return new Plan(
            0,
            0,
            false,
            Stream.of(Procedure.values()).map(each -> new Step(0, each, trouble)).toList())
        .pairs();
  }
}

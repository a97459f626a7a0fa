package dev.evenkeel.simulation.allfeatures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// What a seed does. Each seed uses only a few kinds of procedure and trouble, so that they meet
/// and repeat often.
///
/// @param isUpgraded whether the regions start at the previous cluster version
public record Plan(long seed, int regions, boolean isUpgraded, List<Step> steps) {

  private static final int STEPS = 6;
  private static final int PROCEDURE_KINDS = 4;
  private static final int TROUBLE_KINDS = 3;

  /// The trouble begins shortly before or during the procedure.
  ///
  /// @param region the index of the region in which both happen
  public record Step(int region, Procedure procedure, List<Trouble> trouble) {}

  public static Plan of(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    int regions = random.nextInt(3) == 0 ? 3 : 2;
    List<Procedure> procedures = some(List.of(Procedure.values()), PROCEDURE_KINDS, random);
    List<Trouble> trouble = some(List.of(Trouble.values()), TROUBLE_KINDS, random);
    List<Step> steps = new ArrayList<>();
    while (steps.size() < STEPS) {
      steps.add(
          new Step(
              random.nextBoolean() ? 0 : random.nextInt(regions),
              procedures.get(random.nextInt(PROCEDURE_KINDS)),
              some(trouble, random.nextInt(3), random)));
    }
    return new Plan(seed, regions, random.nextInt(6) == 0, steps);
  }

  private static <T> List<T> some(List<T> all, int count, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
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

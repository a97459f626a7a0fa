package dev.evenkeel.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the search with an enumeration of all orders, for small random actions whose requests
/// depend on what they have read.
@Tag("seeded")
class OrderSearchTest {
  private static final int PROGRAMS = 100;

  /// Some actions, and their state after the turns so far.
  private static final class Model {
    final long program;
    final int[] lengths;
    final int[] waves;
    final long[] seen;
    final List<TreeMap<Integer, Long>> results = new ArrayList<>();
    final long[] items = new long[3];
    final List<RaceEvent> order = new ArrayList<>();

    Model(long program) {
      this.program = program;
      this.lengths = program % 3 == 0 ? new int[] {1, 2, 1} : new int[] {2, 3};
      this.waves = new int[lengths.length];
      this.seen = new long[lengths.length];
      IntStream.of(lengths).forEach(_ -> results.add(new TreeMap<>()));
    }

    private SplittableRandom random(int action, int slot) {
      return new SplittableRandom(Objects.hash(program, action, waves[action], slot, seen[action]));
    }

    List<Turn> enabled() {
      List<Turn> turns = new ArrayList<>();
      for (int action = 0; action < lengths.length; action++) {
        int size = random(action, 0).nextInt(4) == 0 ? 2 : 1;
        for (int slot = 1; waves[action] < lengths[action] && slot <= size; slot++) {
          if (!results.get(action).containsKey(slot)) {
            turns.add(new Turn(action + 1, slot, size, null));
          }
        }
      }
      return turns;
    }

    void run(Turn turn) {
      assertThat(enabled()).contains(turn);
      int action = turn.action() - 1;
      SplittableRandom random = random(action, turn.slot());
      int item = random.nextInt(items.length);
      boolean writes = random.nextBoolean();
      List<KeyScope> scope = List.of(new KeyScope("table" + item, List.of()));
      order.add(
          new RaceEvent(
              turn,
              waves[action],
              writes ? new Footprint(List.of(), scope) : new Footprint(scope, List.of()),
              writes));
      results.get(action).put(turn.slot(), items[item]);
      // Each value depends on the order of all earlier writes to its item.
      items[item] =
          writes ? new SplittableRandom(items[item] ^ random.nextLong()).nextLong() : items[item];
      if (results.get(action).size() == turn.size()) {
        results
            .get(action)
            .values()
            .forEach(value -> seen[action] = new SplittableRandom(seen[action] + value).nextLong());
        results.get(action).clear();
        waves[action]++;
      }
    }

    String outcome() {
      return Arrays.toString(seen) + Arrays.toString(items);
    }
  }

  private static void enumerate(long program, List<Turn> prefix, Set<String> outcomes) {
    Model model = new Model(program);
    prefix.forEach(model::run);
    if (model.enabled().isEmpty()) {
      outcomes.add(model.outcome());
    }
    model
        .enabled()
        .forEach(turn ->
            enumerate(program, Stream.concat(prefix.stream(), Stream.of(turn)).toList(), outcomes));
  }

  @Test
  void reachesEveryOutcomeExactlyOnce() {
    SplittableRandom programs = new SplittableRandom(TestSeed.VALUE);
    for (int i = 0; i < PROGRAMS; i++) {
      long program = programs.nextLong();
      List<String> found = new ArrayList<>();
      OrderSearch search = new OrderSearch(_ -> Integer.MAX_VALUE);
      for (@Nullable List<Turn> plan = List.of(); plan != null; plan = search.next()) {
        Model model = new Model(program);
        plan.forEach(model::run);
        while (!model.enabled().isEmpty()) {
          model.run(model.enabled().getFirst());
        }
        search.add(model.order);
        found.add(model.outcome());
      }
      Set<String> all = new HashSet<>();
      enumerate(program, List.of(), all);
      assertThat(found).as("program %d", program).containsExactlyInAnyOrderElementsOf(all);
    }
  }
}

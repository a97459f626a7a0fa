package dev.evenkeel.control.testing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Finds the orders of a race that are not equivalent to one that has run.
///
/// Two orders are equivalent if they differ only in the order of requests that do not conflict.
/// This is a dynamic partial-order reduction (Flanagan and Godefroid, POPL 2005). Each pair of
/// adjacent conflicting requests in a run yields a *plan*: everything that does not depend on the
/// first request, and then the second. A run continues freely after its plan.
///
/// A request's *cause* is its place in its action and the causes of the requests that it depends
/// on. Causes are comparable between runs, even if the keys are random. A plan whose causes have
/// all occurred in one run leads to nothing new, and is skipped. Not thread-safe.
final class OrderSearch {
  private record Cause(int action, int wave, int slot, List<Integer> predecessors) {}

  /// An order with its dependencies.
  ///
  /// @param direct for each request, the positions of those that it depends on without any between
  /// @param past for each request, the positions of all that it depends on
  private record Analysis(List<RaceEvent> order, List<List<Integer>> direct, List<BitSet> past) {}

  /// A conflict between two positions, which has not been tried in reverse.
  private record Conflict(Analysis run, int first, int second) {}

  private final Map<Cause, Integer> causeNumbers = new HashMap<>();
  private final List<BitSet> runs = new ArrayList<>();

  /// A lock in the application can keep a run from following its plan, which must not recur.
  private final Set<BitSet> plans = new HashSet<>();

  private final Queue<Conflict> conflicts = new ArrayDeque<>();
  private final IntUnaryOperator repeatsMax;

  /// @param repeatsMax how often each action may repeat a request; see [RaceEvent#repeatsIn]
  OrderSearch(IntUnaryOperator repeatsMax) {
    this.repeatsMax = repeatsMax;
  }

  /// Adds the order of a complete run.
  void add(List<RaceEvent> order) {
    Analysis run = analyze(order);
    runs.add(causes(run));
    for (int second = 0; second < order.size(); second++) {
      for (int first : run.direct.get(second)) {
        if (!order.get(second).follows(order.get(first))) {
          conflicts.add(new Conflict(run, first, second));
        }
      }
    }
  }

  /// Returns the start of a new order, or null if there is none.
  @Nullable List<Turn> next() {
    for (Conflict each = conflicts.poll(); each != null; each = conflicts.poll()) {
      List<RaceEvent> plan = new ArrayList<>();
      for (int at = 0; at < each.run.order.size(); at++) {
        if (at != each.first && !each.run.past.get(at).get(each.first)) {
          plan.add(each.run.order.get(at));
        }
      }
      RaceEvent second = each.run.order.get(each.second);
      if (second.repeatsIn(plan) < repeatsMax.applyAsInt(second.turn().action())) {
        plan.add(second);
        BitSet causes = causes(analyze(plan));
        if (runs.stream().noneMatch(run -> causes.stream().allMatch(run::get))
            && plans.add(causes)) {
          return plan.stream().map(RaceEvent::turn).toList();
        }
      }
    }
    return null;
  }

  private static Analysis analyze(List<RaceEvent> order) {
    Analysis analysis = new Analysis(order, new ArrayList<>(), new ArrayList<>());
    for (int at = 0; at < order.size(); at++) {
      RaceEvent event = order.get(at);
      List<Integer> direct = new ArrayList<>();
      BitSet past = new BitSet();
      for (int earlier = past.previousClearBit(at - 1);
          earlier >= 0;
          earlier = past.previousClearBit(earlier - 1)) {
        RaceEvent other = order.get(earlier);
        if (event.follows(other) || event.footprint().conflictsWith(other.footprint())) {
          direct.add(earlier);
          past.set(earlier);
          past.or(analysis.past.get(earlier));
        }
      }
      analysis.direct.add(direct);
      analysis.past.add(past);
    }
    return analysis;
  }

  private BitSet causes(Analysis analysis) {
    List<Integer> numbers = new ArrayList<>();
    for (RaceEvent event : analysis.order) {
      List<Integer> predecessors =
          analysis.direct.get(numbers.size()).stream().map(numbers::get).sorted().toList();
      Cause cause =
          new Cause(event.turn().action(), event.wave(), event.turn().slot(), predecessors);
      causeNumbers.putIfAbsent(cause, causeNumbers.size());
      numbers.add(causeNumbers.get(cause));
    }
    BitSet all = new BitSet();
    numbers.forEach(all::set);
    return all;
  }
}

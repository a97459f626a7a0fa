package dev.evenkeel.simulation.seeds;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.campaign.Simulations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// The program behind `make simulate`, whose variables arrive as the system properties
/// `simulate.NAME`. `docs/internals/testing.md` describes them.
final class SeedRunner {
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(2);

  private final SeedSchedule schedule;
  private final Path failingSeeds;
  private final Optional<SeedTally> tally;

  /// The seeds whose next pass is not fresh: those that have run in this search, or failed before.
  private final Set<Seed> known;

  private final Deque<Worker> idle = new ArrayDeque<>();
  private final List<Seed> failed = new ArrayList<>();
  private final CompletionService<Run> runs =
      new ExecutorCompletionService<>(task -> Thread.ofPlatform().daemon().start(task));

  private record Run(Worker worker, Seed seed, Optional<Simulation.Outcome> outcome, long nanos) {}

  SeedRunner(SeedSchedule schedule, Path failingSeeds, Optional<SeedTally> tally)
      throws IOException {
    this.tally = tally;
    this.known = new HashSet<>(read(failingSeeds));
    this.schedule = schedule;
    this.failingSeeds = failingSeeds;
  }

  /// @param arguments the file of failing seeds
  static void main(String[] arguments) throws Exception {
    Silence.begin();
    try {
      System.exit((variable("SEED").isEmpty() ? search(Path.of(arguments[0])) : replay()) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      System.err.println("simulate: " + e.getMessage());
      System.exit(2);
    }
  }

  private static boolean replay() throws IOException {
    if (scenarios("SCENARIO").size() != 1) {
      throw new IllegalArgumentException("SEED needs one SCENARIO");
    }
    Seed seed = new Seed(variable("SCENARIO"), number("SEED", 0));
    try (Worker worker = new Worker()) {
      Optional<Simulation.Outcome> outcome = worker.run(seed);
      System.out.println(
          seed + outcome.map(each -> " passed with trace " + each.trace()).orElse(" FAILED"));
      return outcome.isPresent();
    }
  }

  private static boolean search(Path failingSeeds) throws Exception {
    if (!(variable("FAULTS") + variable("UNTIL")).isEmpty()) {
      throw new IllegalArgumentException("FAULTS and UNTIL need a SEED");
    }
    List<Simulation> selected =
        new ArrayList<>(variable("SCENARIO").isEmpty() ? Simulations.ALL : scenarios("SCENARIO"));
    selected.removeAll(scenarios("EXCEPT"));
    int jobs = Math.toIntExact(number("JOBS", Runtime.getRuntime().availableProcessors()));
    if (selected.isEmpty() || jobs == 0) {
      throw new IllegalArgumentException("nothing to run; check SCENARIO, EXCEPT and JOBS");
    }
    Duration budget = Duration.ofMinutes(number("MINUTES", 10));
    long from = number("FROM", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    SeedSchedule schedule =
        new SeedSchedule(selected, read(failingSeeds), from, number("COVER", 0) != 0);
    System.out.println("Drawing seeds with FROM=" + from);
    // With FROM, the seeds may have been counted before.
    Optional<SeedTally> tally =
        variable("COMMIT").isEmpty() || !variable("FROM").isEmpty()
            ? Optional.empty()
            : Optional.of(
                new SeedTally(failingSeeds.resolveSibling("seeds.tsv"), variable("COMMIT")));
    return new SeedRunner(schedule, failingSeeds, tally).run(jobs, budget);
  }

  /// Returns whether all seeds passed, and reached the required coverage.
  boolean run(int jobs, Duration budget)
      throws IOException, InterruptedException, ExecutionException {
    long start = System.nanoTime();
    long reported = start;
    int running = 0;
    do {
      while (running < jobs && startNext(System.nanoTime() - start >= budget.toNanos())) {
        running++;
      }
      if (running > 0) {
        finish(runs.take().get());
      }
      if (System.nanoTime() - reported > REPORT_INTERVAL.toNanos()) {
        reported = System.nanoTime();
        System.out.println(schedule.report());
      }
    } while (running-- > 0);
    idle.forEach(Worker::close);
    System.out.print(schedule.report());
    failed.forEach(seed -> System.out.println("FAILED: " + seed.command()));
    return schedule.hasPassed();
  }

  private boolean startNext(boolean isPastDeadline) throws IOException {
    Seed seed = schedule.next(isPastDeadline).orElse(null);
    if (seed == null) {
      return false;
    }
    Worker worker = idle.isEmpty() ? new Worker() : idle.removeFirst();
    long start = System.nanoTime();
    var _ = runs.submit(() -> new Run(worker, seed, worker.run(seed), System.nanoTime() - start));
    return true;
  }

  private void finish(Run run) throws IOException {
    boolean hasPassed = run.outcome.isPresent() && !schedule.differs(run.seed, run.outcome.get());
    if ((known.add(run.seed) || !hasPassed) && tally.isPresent()) {
      tally.get().add(run.seed.scenario(), hasPassed);
    }
    if (hasPassed) {
      schedule.onPassed(run.seed, run.outcome.get(), run.nanos);
      idle.add(run.worker);
      return;
    }
    run.worker.close();
    schedule.onFailed(run.seed, run.nanos);
    failed.add(run.seed);
    System.out.println(run.seed + (run.outcome.isEmpty() ? " FAILED" : " is not deterministic"));
    if (!read(failingSeeds).contains(run.seed)) {
      Files.writeString(failingSeeds, run.seed + "\n", StandardOpenOption.APPEND);
    }
  }

  static List<Seed> read(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Seed::parse)
        .toList();
  }

  private static String variable(String name) {
    return System.getProperty("simulate." + name, "");
  }

  private static long number(String name, long otherwise) {
    String value = variable(name);
    if (!value.matches("\\d{0,18}")) {
      throw new IllegalArgumentException(name + " must be a whole number, not '" + value + "'");
    }
    return value.isEmpty() ? otherwise : Long.parseLong(value);
  }

  private static List<Simulation> scenarios(String name) {
    return Stream.of(variable(name).split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(Simulations::named)
        .toList();
  }
}

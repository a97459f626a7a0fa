package dev.evenkeel.chaos.soak;

import static dev.evenkeel.tools.gameday.Fault.Kind.CRASH;
import static dev.evenkeel.tools.gameday.Fault.Kind.CUT_LINK;
import static dev.evenkeel.tools.gameday.Fault.Kind.FILL_DISK;
import static dev.evenkeel.tools.gameday.Fault.Kind.FREEZE;
import static dev.evenkeel.tools.gameday.Fault.Kind.LOSE_ARCHIVE;
import static dev.evenkeel.tools.gameday.Fault.Kind.LOSE_QUORUM;
import static dev.evenkeel.tools.gameday.Fault.Kind.LOSE_ZONE;
import static dev.evenkeel.tools.gameday.Fault.Kind.OVERLOAD;
import static dev.evenkeel.tools.gameday.Fault.Kind.POWER_OFF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.Fault;
import dev.evenkeel.tools.gameday.GameDay;
import dev.evenkeel.tools.gameday.LinkProxy;
import dev.evenkeel.tools.gameday.LocalNode;
import dev.evenkeel.tools.gameday.Result;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The game days and the operator's procedures.
///
/// A restart would hide a leak, so the first two nodes of the west run until the end.
final class Faults implements AutoCloseable {
  static final List<Integer> LONG_RUNNING = List.of(1, 2);

  private static final int SPARE = 3;
  private static final Duration CUT = Duration.ofSeconds(20);

  /// The results of the game days.
  final List<Result> results = new ArrayList<>();

  private final Soak.Setup setup;
  private final Region east;
  private final Region west;
  private final List<LinkProxy> links = new ArrayList<>();
  private volatile boolean isCut;

  Faults(Soak.Setup setup, Region east, Region west) {
    this.setup = setup;
    this.east = east;
    this.west = west;
  }

  /// Pairs the regions through links that can be cut.
  void pair() throws Exception {
    String token = east.run("peers", "invite", "--url", linkTo(east)).lines().toList().getLast();
    west.run("peers", "add", token, "--url", linkTo(west));
  }

  private String linkTo(Region region) throws IOException {
    int port = URI.create(region.members().getFirst().url()).getPort();
    links.add(new LinkProxy(port, () -> isCut, () -> isCut));
    return "https://127.0.0.1:" + links.getLast().start();
  }

  /// Returns the steps that repeat, by name.
  SequencedMap<String, Calls.Check> cycle() {
    SequencedMap<String, Calls.Check> steps = new LinkedHashMap<>();
    steps.put("a damaged log in the west", this::damageLog);
    steps.put(
        "pauses and overload in the west",
        () -> gameDay(west, FREEZE, CUT_LINK, OVERLOAD, LOSE_ARCHIVE));
    steps.put("a rolling restart of the east", this::restart);
    steps.put("a cut between the regions", this::cutRegions);
    steps.put("losses in the east", () -> gameDay(east, LOSE_ZONE, FILL_DISK, LOSE_ARCHIVE));
    steps.put("a new disk in the west", this::replaceDisk);
    steps.put("power failures in the east", () -> gameDay(east, POWER_OFF, CRASH, POWER_OFF));
    return steps;
  }

  /// Recovers the west from one node, which ends its long-running processes.
  void loseQuorum() throws Exception {
    west.hasLostQuorum = true;
    gameDay(west, LOSE_QUORUM);
  }

  private void gameDay(Region region, Fault.Kind... faults) throws Exception {
    Timing timing = new Timing(RealEnvironment.CLOCK, Thread::sleep);
    GameDay day =
        new GameDay(
            region, region.calls()::call, setup.scenario(List.of(faults)), timing, setup::log);
    Result result = day.run();
    results.add(result);
    Path report = setup.directory().resolve("game-day-" + results.size() + ".html");
    Files.writeString(report, day.report(result));
    assertThat(result.verdict())
        .as("%s; see %s", result.summary(), report)
        .isEqualTo(Result.Verdict.PASSED);
  }

  private void cutRegions() throws InterruptedException {
    isCut = true;
    Thread.sleep(CUT);
    isCut = false;
  }

  private void restart() throws Exception {
    for (Member member : east.members()) {
      east.awaitSuccess("safe-to-stop", Integer.toString(member.node()));
      east.stop(member.node());
      east.nodes.node(member.node()).start();
      east.awaitHealthy();
    }
  }

  private void replaceDisk() throws Exception {
    LocalNode node = west.nodes.node(SPARE);
    node.kill().join();
    node.deleteData();
    node.start();
  }

  /// Damages the header of each log segment, so that the node moves all its files aside.
  private void damageLog() throws Exception {
    LocalNode node = west.nodes.node(SPARE);
    node.kill().join();
    try (Stream<Path> files = Files.list(node.data().resolve("log"))) {
      for (Path file : files.filter(each -> each.toString().contains("segment")).toList()) {
        try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "rw")) {
          segment.seek(8);
          segment.writeLong(-1);
        }
      }
    }
    node.start();
  }

  @Override
  public void close() throws IOException {
    for (LinkProxy link : links) {
      link.close();
    }
  }
}

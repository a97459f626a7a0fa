package dev.evenkeel.node.offline;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.startup.Obstacle;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.DirectoryStart;
import dev.evenkeel.node.directory.PendingRestore;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.directory.RosterFile;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.service.archive.FencedArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs `evenkeel unblock` on the data directory of a stopped node. All checks precede the first
/// change.
public final class Unblocking {
  private final Settings settings;
  private final Set<Integer> stopped;
  private final Lifecycle lifecycle;
  private final DataDirectory directory;

  /// @param effect what the operator accepts
  private record Step(String effect, Change change) {}

  private interface Change {
    void apply() throws IOException;
  }

  private Unblocking(Settings settings, Set<Integer> stopped, Lifecycle lifecycle)
      throws CommandException {
    this.settings = settings;
    this.stopped = stopped;
    this.lifecycle = lifecycle;
    this.directory = lifecycle.add(DataDirectory.open(settings.dataDirectory()));
  }

  /// See `Launcher.unblock`.
  public static List<String> run(Settings settings, Set<Integer> stopped, boolean isConfirmed)
      throws IOException, CommandException {
    if (DataDirectory.isNew(settings.dataDirectory())) {
      throw CommandException.failure("no node has run in " + settings.dataDirectory());
    }
    try (Lifecycle lifecycle = new Lifecycle()) {
      List<Step> steps = new Unblocking(settings, stopped, lifecycle).check();
      for (Step step : isConfirmed ? steps : List.<Step>of()) {
        step.change.apply();
      }
      return steps.stream().map(Step::effect).toList();
    }
  }

  private List<Step> check() throws IOException {
    Path home = directory.path();
    if (settings.member() == null && !new RosterFile(home).read().nodes().isEmpty()) {
      throw needsSettings();
    }
    List<Step> steps = new ArrayList<>();
    List<Obstacle> obstacles = new DirectoryStart(directory, settings).decide().obstacles();
    for (Obstacle obstacle : obstacles) {
      steps.add(check(obstacle.kind(), () -> delete(home.resolve(obstacle.file()))));
    }
    Path restore = home.resolve(PendingRestore.NAME);
    if (Files.exists(restore)) {
      steps.add(
          new Step(
              "The pending restore is cancelled. The node starts without the tables that it has not begun to restore.",
              () -> delete(restore)));
    }
    steps.addAll(checkZones());
    return steps;
  }

  private static IOException needsSettings() {
    return new IOException(
        "this is a node of a cluster; pass the same settings as for 'start', for example with --config");
  }

  private Step check(Obstacle.Kind kind, Change removal) throws IOException {
    @Nullable MemberSettings member = settings.member();
    if (member == null) {
      throw needsSettings();
    }
    NodePorts ports = new NodePorts(directory.path(), member, stopped);
    List<Integer> self = List.of(member.number());
    return switch (kind) {
      case REPLACED, RIVAL ->
          throw new IOException(
              "another recovery has taken place, which cannot be undone. To continue with these nodes"
                  + " instead, stop all nodes and run 'evenkeel recover' on them");
      case RECOVERING ->
          new Step(
              "The recovery is cancelled on this node. Delete its report on all survivors, and confirm no plan that uses it."
                  + checkUnconfirmed(),
              removal);
      case OLD_COPY -> {
        ports.requireStoppedExcept(
            self,
            "an old copy must not join a running cluster. Start this node with an empty directory, or stop and put back all nodes");
        yield new Step(
            "The node votes with an old copy of its data. That LOSES acknowledged writes unless you have put back all nodes from the same moment. Restart the routers too.",
            removal);
      }
      case CLONE -> {
        ports.requireOriginalStopped("this directory is therefore a clone");
        yield new Step(
            "The node joins its cluster from its new address, and with its new archive.", removal);
      }
    };
  }

  /// Returns a warning if the archive cannot show whether a plan was confirmed, or an empty string.
  private String checkUnconfirmed() throws IOException {
    try {
      @Nullable ObjectStore archive = ArchiveWiring.open(settings, lifecycle);
      ClusterId own = ClusterId.parse(DataDirectory.readCluster(directory.path()).id());
      if (archive == null || own.region().isEmpty() || !FencedArchive.excludes(archive, own)) {
        return "";
      }
    } catch (IOException e) {
      return " WARNING: make sure that no survivor has confirmed a plan, because the archive cannot be checked: "
          + e.getMessage();
    }
    throw new IOException(
        "the archive shows that a survivor has confirmed a plan; confirm it here too");
  }

  /// Finds the zones of a single process that are marked as damaged, but have their intact files
  /// back.
  private List<Step> checkZones() throws IOException {
    List<Step> steps = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (String zone : List.of("zone-a", "zone-b", "zone-c")) {
      Quarantine quarantine = new Quarantine(directory.path().resolve(zone), settings.zones());
      try {
        if (quarantine.isMarked()) {
          quarantine.verify();
          steps.add(
              new Step(
                  "The files of "
                      + zone
                      + " are intact, and are used again. They must be those from its last run.",
                  quarantine::unmark));
        }
      } catch (IOException e) {
        problems.add(zone + " is still damaged: " + e.getMessage());
      }
    }
    // One zone is rebuilt from the other two.
    if (problems.size() > 1) {
      throw new IOException(String.join("; ", problems));
    }
    return steps;
  }

  private static void delete(Path path) throws IOException {
    DirectoryTrees.delete(path);
    Files.deleteIfExists(path);
    DurableDirectories.sync(Objects.requireNonNull(path.getParent()));
  }
}

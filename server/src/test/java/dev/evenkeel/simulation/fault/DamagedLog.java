package dev.evenkeel.simulation.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.Region;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.FileNotFoundException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Flips a bit in an acknowledged log record while the node is down. This happens at most once and
/// ends the run.
public final class DamagedLog implements Fault {
  private static final int MARKER_LENGTH = 12;

  private final Region region;
  private boolean injected;

  /// @param region a single-node region, since only there is the log irreplaceable
  public DamagedLog(Region region) {
    this.region = region;
  }

  private record Location(String file, int offset) {}

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = region.simulator().stream("damaged log");
    region.injectRepeatedly(
        "log damaged",
        3 * meanNanos,
        () -> {
          if (!injected && region.node().service() != null) {
            damage(random);
          }
        });
  }

  private void damage(RandomGenerator random) {
    boolean old = random.nextInt(4) > 0;
    List<String> candidates =
        old ? region.markers().syncedAgo(2, 4) : region.markers().syncedAgo(0, 0);
    if (candidates.isEmpty()) {
      return;
    }
    String marker = candidates.get(random.nextInt(candidates.size()));
    Location location = locate(region.node().disk(), marker);
    if (location == null) {
      return;
    }
    injected = true;
    region.damaged(old ? Region.Damage.OLD : Region.Damage.LAST);
    region.hit(old ? "simulation.old-record-damaged" : "simulation.last-record-damaged");
    region.node().loss(random.nextBoolean() ? CrashLoss.EVERYTHING : CrashLoss.NOTHING);
    region.node().crash();
    try {
      region
          .node()
          .disk()
          .flip(location.file, location.offset + random.nextInt(MARKER_LENGTH), random.nextInt(8));
    } catch (FileNotFoundException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the marker's location in the log, or null unless it occurs in exactly one file and
  /// that file is in use.
  private static @Nullable Location locate(SimulatedDisk disk, String marker) {
    List<Location> locations = new ArrayList<>();
    for (String file : disk.files()) {
      String text;
      try {
        text = new String(disk.contents(file), ISO_8859_1);
      } catch (FileNotFoundException e) {
        throw new UncheckedIOException(e);
      }
      for (int at = text.indexOf(marker); at >= 0; at = text.indexOf(marker, at + 1)) {
        locations.add(new Location(file, at));
      }
    }
    boolean one = locations.stream().map(Location::file).distinct().count() == 1;
    return one && !locations.getFirst().file.contains("spare") ? locations.getFirst() : null;
  }
}

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Keeps each local node's [TrustedTime] across restarts, in the file `trusted-time`. Its one line
/// has the three numbers of a [TrustedTime.State]. Earlier releases ignore the file.
public final class TrustedTimeFile {
  public static final String NAME = "trusted-time";

  /// A restart loses at most this much trusted time, besides the downtime.
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Pattern LINE =
      Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) ([0-9]{1,18})\n");

  private final LocalNodes nodes;
  private final BackgroundTask task = BackgroundTask.onDemand("trusted-time", this::save);

  /// Must be created after the nodes have joined their cluster; see [TrustedTime#state].
  public TrustedTimeFile(LocalNodes nodes) {
    this.nodes = nodes;
    nodes.forEach(node -> node.peers().trustedTime().state());
  }

  public BackgroundTask task() {
    return task;
  }

  /// Gives a node that is being opened its stored time. Without an intact file, as after an
  /// upgrade, the latest commit is the best evidence. Blocks.
  ///
  /// @param newestCommitMicros 0 if the node has no data
  static void load(Disk disk, long newestCommitMicros, TrustedTime time) throws IOException {
    TrustedTime.@Nullable State stored = parse(disk.readText(NAME));
    if (stored != null) {
      time.resume(stored);
    } else if (newestCommitMicros > 0) {
      time.presume(newestCommitMicros);
    }
  }

  /// Returns null for a missing or damaged file.
  public static TrustedTime.@Nullable State parse(String text) {
    Matcher line = LINE.matcher(text);
    return line.matches()
        ? new TrustedTime.State(
            Long.parseLong(line.group(1)),
            Long.parseLong(line.group(2)),
            Long.parseLong(line.group(3)))
        : null;
  }

  public static String format(TrustedTime.State state) {
    return state.ownMicros() + " " + state.candidateMicros() + " " + state.waitedMicros() + "\n";
  }

  private void save() {
    for (StorageNode node : nodes) {
      TrustedTime time = node.peers().trustedTime();
      if (time.isDisabled()) {
        return;
      }
      try {
        node.environment().disk().replace(NAME, format(time.state()));
      } catch (IOException _) {
        // The log reports a full or failed disk, and an older time only delays deletions.
      }
    }
    task.wakeAfter(INTERVAL);
  }
}

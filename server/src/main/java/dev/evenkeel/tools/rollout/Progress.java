package dev.evenkeel.tools.rollout;

import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Sample;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// How far a rollout has come. Processes are counted in the order of the plan.
///
/// @param reason why the rollout was paused or is rolled back, or what a complete one has missed
/// @param baked the number of stages that have passed their bake time
/// @param changed the processes that may run the new version, because the restart command has been
///   started for them
/// @param restart the restart that has begun but is not known to be complete
/// @param reference the latest measurements of the old version, by kind of request
/// @param baseline the traffic before the first restart
public record Progress(
    Phase phase,
    String reason,
    int baked,
    List<Member> changed,
    @Nullable Restart restart,
    SortedMap<String, Sample> reference,
    Traffic baseline) {

  public static final Progress START =
      new Progress(
          Phase.UPGRADING, "", 0, List.of(), null, Collections.emptySortedMap(), Traffic.NONE);

  /// The names are stored in the state file.
  public enum Phase {
    UPGRADING,
    PAUSED,
    ROLLING_BACK,
    COMPLETE,
    ROLLED_BACK;

    public boolean isFinal() {
      return this == COMPLETE || this == ROLLED_BACK;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /// @param run identifies the process that is being replaced; empty if any process will do
  public record Restart(Member member, String version, String run) {}

  Progress in(Phase next, String why) {
    return new Progress(next, why, baked, changed, restart, reference, baseline);
  }

  Progress with(List<Member> nowChanged, @Nullable Restart pending) {
    return new Progress(phase, reason, baked, nowChanged, pending, reference, baseline);
  }

  Progress measured(int stages, SortedMap<String, Sample> samples, Traffic traffic) {
    return new Progress(
        phase, reason, stages, changed, restart, samples, stages == 0 ? traffic : baseline);
  }

  /// Whether the process has been restarted with the new version.
  public boolean isUpgraded(Member member) {
    return changed.contains(member) && (restart == null || !restart.member.equals(member));
  }
}

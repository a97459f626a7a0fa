package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.ScalableTarget;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The auto scaling of one capacity of a replica.
///
/// @param index the name of the global index; empty for the table
/// @param target null if auto scaling is off; only its bounds, role and policy are transmitted
public record ScalingSetting(String index, boolean writes, @Nullable ScalableTarget target) {
  /// Returns a target that has only the parts that replicas have in common.
  public static ScalableTarget target(
      long min, long max, @Nullable String role, ScalableTarget.@Nullable TargetTracking policy) {
    return new ScalableTarget(
        min, max, 0, role, ScalableTarget.Suspended.NOTHING, new TreeMap<>(), policy, List.of());
  }

  void write(WireWriter out) {
    out.text(index).bool(writes).bool(target != null);
    if (target != null) {
      ScalableTarget.@Nullable TargetTracking policy = target.policy();
      out.int64(target.min()).int64(target.max()).optionalText(target.role()).bool(policy != null);
      if (policy != null) {
        out.text(policy.name()).int64(Double.doubleToLongBits(policy.percent()));
        out.int64(Objects.requireNonNullElse(policy.outCooldownSeconds(), -1L));
        out.int64(Objects.requireNonNullElse(policy.inCooldownSeconds(), -1L))
            .bool(policy.onlyOut());
      }
    }
  }

  static ScalingSetting read(WireReader in) throws IOException {
    ScalingSetting setting =
        new ScalingSetting(
            in.text(),
            in.bool(),
            in.bool()
                ? target(in.int64(), in.int64(), in.optionalText(), in.bool() ? policy(in) : null)
                : null);
    if (setting.target != null
        && (setting.target.min() < 1 || setting.target.min() > setting.target.max())) {
      throw in.malformed("invalid bounds of auto scaling");
    }
    return setting;
  }

  private static ScalableTarget.TargetTracking policy(WireReader in) throws IOException {
    return new ScalableTarget.TargetTracking(
        in.text(), 0, Double.longBitsToDouble(in.int64()), cooldown(in), cooldown(in), in.bool());
  }

  private static @Nullable Long cooldown(WireReader in) throws IOException {
    long seconds = in.int64();
    return seconds < 0 ? null : seconds;
  }
}

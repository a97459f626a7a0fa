package dev.evenkeel.engine.rpc;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The parts of a cluster's ID. `evenkeel recover` gives the cluster a new ID, which the former
/// members do not have. The region's ID stays, because paired regions store it.
///
/// ```
/// text = region                                        never recovered
///      = region ‖ "r" ‖ recoveries ‖ "p" ‖ plan
/// ```
///
/// @param plan the ID of the latest recovery's plan, or an empty string
public record ClusterId(String region, int recoveries, String plan) {
  private static final Pattern RECOVERED =
      Pattern.compile("([0-9a-f]+)r([1-9][0-9]{0,5})p([0-9a-f]+)");

  public static ClusterId parse(String text) {
    Matcher parts = RECOVERED.matcher(text);
    return parts.matches()
        ? new ClusterId(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3))
        : new ClusterId(text, 0, "");
  }

  /// @param skipped how many later recoveries this one replaces too
  public ClusterId recoveredBy(String nextPlan, int skipped) {
    return new ClusterId(region, recoveries + skipped + 1, nextPlan);
  }

  /// Whether a recovery has replaced the other cluster with this one.
  public boolean replaces(ClusterId other) {
    return region.equals(other.region) && recoveries > other.recoveries;
  }

  /// Whether separate recoveries have formed the two clusters, so that neither replaces the other.
  public boolean rivals(ClusterId other) {
    return region.equals(other.region)
        && recoveries == other.recoveries
        && !plan.equals(other.plan);
  }

  /// Explains to the operator of a rival of this cluster why it rejects writes.
  public String asRival() {
    return "writes are rejected, because other nodes were recovered separately, with plan "
        + plan
        + "; stop one side and rescue its tables with 'evenkeel dump', then stop the other and run 'evenkeel recover' on its nodes again";
  }

  @Override
  public String toString() {
    return recoveries == 0 ? region : region + "r" + recoveries + "p" + plan;
  }
}

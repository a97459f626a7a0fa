package dev.evenkeel.tools.cluster;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import java.util.List;

/// The response to `DescribeScrub`.
///
/// @param verified the time of the oldest verification, or empty if some data has none
/// @param cycle the latest scheduled run
/// @param request the latest requested run
/// @param unverifiedFiles the reasons why the requested run has not verified some files
public record ScrubStatus(
    String verified, Run cycle, Run request, List<String> unverifiedFiles, List<Finding> findings) {
  static ScrubStatus parse(Fields fields) throws ClientException {
    return new ScrubStatus(
        fields.text("verified"),
        Run.parse(fields.object("cycle")),
        Run.parse(fields.object("request")),
        fields.object("request").texts("unverifiedFiles"),
        fields.list("findings", Finding::parse));
  }

  /// Whether the requested run has skipped nothing.
  public boolean isConclusive() {
    return request.notCompared() == 0 && unverifiedFiles.isEmpty();
  }

  /// A scrub run, with the number of checks for each outcome.
  public record Run(
      long number,
      boolean isRunning,
      String started,
      long total,
      long equal,
      long singleCopy,
      long different,
      long notCompared,
      long withArchive,
      String reason) {
    static Run parse(Fields fields) throws ClientException {
      return new Run(
          fields.number("number"),
          fields.bool("running"),
          fields.text("started"),
          fields.number("total"),
          fields.number("equal"),
          fields.number("singleCopy"),
          fields.number("different"),
          fields.number("notCompared"),
          fields.number("withArchive"),
          fields.text("reason"));
    }

    public long compared() {
      return equal + singleCopy + different;
    }
  }

  /// Damage that a scrub has detected.
  public record Finding(
      String found, String state, String message, List<String> keys, boolean isInRequest) {
    static Finding parse(Fields fields) throws ClientException {
      return new Finding(
          fields.text("found"),
          fields.text("state"),
          fields.text("message"),
          fields.texts("keys"),
          fields.bool("inRequest"));
    }

    public boolean isResolved() {
      return state.equals("resolved");
    }
  }
}

package dev.evenkeel.tools.rollout;

import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Sample;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Everything that is needed to resume a rollout, and its form as a JSON object. It contains no
/// credentials. A rollout deploys releases, so a later release must be able to read the file.
///
/// @param endpoint the URL that the rollout was started with
/// @param command the restart command, for the shell
/// @param directory the working directory of the command
public record SavedRollout(
    String endpoint, String command, String directory, RolloutPlan plan, Progress progress) {
  private static final int FORMAT = 1;

  private record Header(int format) {}

  /// The members of the JSON object. `changed` and `restarts` refer to members by their position in
  /// the plan.
  private record Json(
      int format,
      String endpoint,
      String command,
      String directory,
      String id,
      String clusterId,
      int clusterVersion,
      String from,
      String to,
      long bakeSeconds,
      long timeoutSeconds,
      long slowdownPercent,
      List<String> ignored,
      List<List<Member>> stages,
      String phase,
      String reason,
      int baked,
      List<Integer> changed,
      List<Restart> restarts,
      Baseline baseline,
      List<Reference> reference) {}

  private record Restart(int member, String version, String run) {}

  private record Count(String operation, String outcome, long count) {}

  private record Baseline(List<Count> outcomes, long successes, long millis) {
    static Baseline of(Traffic traffic) {
      List<Count> rows = new ArrayList<>();
      traffic
          .outcomes()
          .counts()
          .forEach((operation, counts) ->
              counts.forEach((outcome, count) -> rows.add(new Count(operation, outcome, count))));
      return new Baseline(rows, traffic.successes(), traffic.millis());
    }

    Traffic traffic() {
      SortedMap<String, SortedMap<String, Long>> counts = new TreeMap<>();
      for (Count row : outcomes) {
        counts.computeIfAbsent(row.operation, _ -> new TreeMap<>()).put(row.outcome, row.count);
      }
      return new Traffic(new Outcomes(counts), successes, millis);
    }
  }

  private record Reference(String kind, long requests, long failures, List<List<Long>> latencies) {
    static Reference of(Map.Entry<String, Sample> entry) {
      Sample sample = entry.getValue();
      List<List<Long>> buckets = new ArrayList<>();
      sample.latencies().forEach((bucket, count) -> buckets.add(List.of(bucket, count)));
      return new Reference(entry.getKey(), sample.requests(), sample.failures(), buckets);
    }

    Sample sample() {
      NavigableMap<Long, Long> buckets = new TreeMap<>();
      latencies.forEach(bucket -> buckets.put(bucket.get(0), bucket.get(1)));
      return new Sample(requests, failures, buckets);
    }
  }

  public SavedRollout with(Progress next) {
    return new SavedRollout(endpoint, command, directory, plan, next);
  }

  public String toJson() {
    List<Member> members = plan.members();
    return JsonTree.write(
        new Json(
            FORMAT,
            endpoint,
            command,
            directory,
            plan.id(),
            plan.cluster().id(),
            plan.cluster().version(),
            plan.from(),
            plan.to(),
            plan.limits().bake().toSeconds(),
            plan.limits().timeout().toSeconds(),
            Math.round(100 * plan.limits().slowdownMax()),
            plan.limits().ignored(),
            plan.stages(),
            progress.phase().name(),
            progress.reason(),
            progress.baked(),
            progress.changed().stream().map(members::indexOf).toList(),
            Stream.ofNullable(progress.restart())
                .map(
                    each -> new Restart(members.indexOf(each.member()), each.version(), each.run()))
                .toList(),
            Baseline.of(progress.baseline()),
            progress.reference().entrySet().stream().map(Reference::of).toList()));
  }

  /// @throws IOException if the text is not a state that this release can read
  public static SavedRollout fromJson(String json) throws IOException {
    try {
      if (JsonRecords.read(Header.class, json).format != FORMAT) {
        throw new IOException("it was written by a later release");
      }
      Json saved = JsonRecords.read(Json.class, json);
      RolloutPlan plan =
          new RolloutPlan(
              saved.id,
              new ClusterClient.Identity(saved.clusterId, saved.clusterVersion),
              saved.from,
              saved.to,
              new RolloutPlan.Limits(
                  Duration.ofSeconds(saved.bakeSeconds),
                  Duration.ofSeconds(saved.timeoutSeconds),
                  saved.slowdownPercent / 100.0,
                  saved.ignored),
              saved.stages);
      return new SavedRollout(
          saved.endpoint, saved.command, saved.directory, plan, progress(saved, plan.members()));
    } catch (SyntaxException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(
          "it is damaged, or is not the state of a rollout: " + e.getMessage(), e);
    }
  }

  private static Progress progress(Json saved, List<Member> members) {
    SortedMap<String, Sample> reference = new TreeMap<>();
    saved.reference.forEach(each -> reference.put(each.kind, each.sample()));
    return new Progress(
        Progress.Phase.valueOf(saved.phase),
        saved.reason,
        saved.baked,
        saved.changed.stream().map(members::get).toList(),
        saved.restarts.stream()
            .map(each -> new Progress.Restart(members.get(each.member), each.version, each.run))
            .findFirst()
            .orElse(null),
        reference,
        saved.baseline.traffic());
  }
}

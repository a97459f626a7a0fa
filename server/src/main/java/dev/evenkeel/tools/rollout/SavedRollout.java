package dev.evenkeel.tools.rollout;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.number;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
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

  public SavedRollout with(Progress next) {
    return new SavedRollout(endpoint, command, directory, plan, next);
  }

  public AttributeValue.M toJson() {
    List<Member> members = plan.members();
    return object(
        "format",
        FORMAT,
        "endpoint",
        endpoint,
        "command",
        command,
        "directory",
        directory,
        "id",
        plan.id(),
        "clusterId",
        plan.cluster().id(),
        "clusterVersion",
        plan.cluster().version(),
        "from",
        plan.from(),
        "to",
        plan.to(),
        "bakeSeconds",
        plan.limits().bake().toSeconds(),
        "timeoutSeconds",
        plan.limits().timeout().toSeconds(),
        "slowdownPercent",
        Math.round(100 * plan.limits().slowdownMax()),
        "ignored",
        plan.limits().ignored(),
        "stages",
        plan.stages().stream()
            .map(stage -> stage.stream().map(SavedRollout::toJson).toList())
            .toList(),
        "phase",
        progress.phase().name(),
        "reason",
        progress.reason(),
        "baked",
        progress.baked(),
        "changed",
        progress.changed().stream().map(members::indexOf).toList(),
        "restarts",
        Stream.ofNullable(progress.restart())
            .map(each ->
                object(
                    "member",
                    members.indexOf(each.member()),
                    "version",
                    each.version(),
                    "run",
                    each.run()))
            .toList(),
        "baseline",
        toJson(progress.baseline()),
        "reference",
        progress.reference().entrySet().stream().map(SavedRollout::toJson).toList());
  }

  private static AttributeValue toJson(Traffic traffic) {
    List<AttributeValue> rows = new ArrayList<>();
    traffic
        .outcomes()
        .counts()
        .forEach((operation, counts) ->
            counts.forEach((outcome, count) ->
                rows.add(object("operation", operation, "outcome", outcome, "count", count))));
    return object("outcomes", rows, "successes", traffic.successes(), "millis", traffic.millis());
  }

  private static AttributeValue toJson(Member member) {
    return object(
        "node", member.node(), "zone", member.zone(), "host", member.host(), "url", member.url());
  }

  private static AttributeValue toJson(Map.Entry<String, Sample> entry) {
    Sample sample = entry.getValue();
    return object(
        "kind",
        entry.getKey(),
        "requests",
        sample.requests(),
        "failures",
        sample.failures(),
        "latencies",
        sample.latencies().entrySet().stream()
            .map(each -> List.of(each.getKey(), each.getValue()))
            .toList());
  }

  /// @throws IOException if the value is not a state that this release can read
  public static SavedRollout fromJson(AttributeValue json) throws IOException {
    Map<String, AttributeValue> saved = Responses.members(json);
    if (number(saved.get("format")) != FORMAT) {
      throw new IOException("it is not the state of a rollout, or was written by a later release");
    }
    try {
      RolloutPlan plan = plan(saved);
      return new SavedRollout(
          text(saved.get("endpoint")),
          text(saved.get("command")),
          text(saved.get("directory")),
          plan,
          progress(saved, plan.members()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("it is damaged: " + e.getMessage(), e);
    }
  }

  private static RolloutPlan plan(Map<String, AttributeValue> saved) {
    return new RolloutPlan(
        text(saved.get("id")),
        new ClusterClient.Identity(
            text(saved.get("clusterId")), (int) number(saved.get("clusterVersion"))),
        text(saved.get("from")),
        text(saved.get("to")),
        new RolloutPlan.Limits(
            Duration.ofSeconds(number(saved.get("bakeSeconds"))),
            Duration.ofSeconds(number(saved.get("timeoutSeconds"))),
            number(saved.get("slowdownPercent")) / 100.0,
            Responses.elements(saved.get("ignored")).stream().map(Responses::text).toList()),
        Responses.elements(saved.get("stages")).stream()
            .map(stage -> Responses.objects(stage).stream().map(SavedRollout::member).toList())
            .toList());
  }

  private static Member member(Map<String, AttributeValue> saved) {
    return new Member(
        (int) number(saved.get("node")),
        text(saved.get("zone")),
        text(saved.get("host")),
        text(saved.get("url")));
  }

  private static Progress progress(Map<String, AttributeValue> saved, List<Member> members) {
    SortedMap<String, Sample> reference = new TreeMap<>();
    for (Map<String, AttributeValue> sample : Responses.objects(saved.get("reference"))) {
      NavigableMap<Long, Long> latencies = new TreeMap<>();
      Responses.elements(sample.get("latencies")).stream()
          .map(Responses::elements)
          .forEach(bucket -> latencies.put(number(bucket.get(0)), number(bucket.get(1))));
      reference.put(
          text(sample.get("kind")),
          new Sample(number(sample.get("requests")), number(sample.get("failures")), latencies));
    }
    return new Progress(
        Progress.Phase.valueOf(text(saved.get("phase"))),
        text(saved.get("reason")),
        (int) number(saved.get("baked")),
        Responses.elements(saved.get("changed")).stream()
            .map(index -> members.get((int) number(index)))
            .toList(),
        Responses.objects(saved.get("restarts")).stream()
            .map(each ->
                new Progress.Restart(
                    members.get((int) number(each.get("member"))),
                    text(each.get("version")),
                    text(each.get("run"))))
            .findFirst()
            .orElse(null),
        reference,
        traffic(Responses.members(saved.get("baseline"))));
  }

  private static Traffic traffic(Map<String, AttributeValue> saved) {
    SortedMap<String, SortedMap<String, Long>> counts = new TreeMap<>();
    for (Map<String, AttributeValue> row : Responses.objects(saved.get("outcomes"))) {
      counts
          .computeIfAbsent(text(row.get("operation")), _ -> new TreeMap<>())
          .put(text(row.get("outcome")), number(row.get("count")));
    }
    return new Traffic(
        new Outcomes(counts), number(saved.get("successes")), number(saved.get("millis")));
  }
}

package dev.evenkeel.tools.rollout;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.number;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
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
    Fields saved = new Fields("the rollout", Responses.members(json));
    if (number(saved.members().get("format")) != FORMAT) {
      throw new IOException("it is not the state of a rollout, or was written by a later release");
    }
    try {
      RolloutPlan plan = plan(saved);
      return new SavedRollout(
          saved.text("endpoint"),
          saved.text("command"),
          saved.text("directory"),
          plan,
          progress(saved, plan.members()));
    } catch (ClientException e) {
      throw new IOException("it is damaged: a member is missing or has the wrong type", e);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("it is damaged: " + e.getMessage(), e);
    }
  }

  private static RolloutPlan plan(Fields saved) throws ClientException {
    List<List<Member>> stages = new ArrayList<>();
    for (AttributeValue stage : saved.elements("stages")) {
      stages.add(
          new Fields(saved.source(), Map.of("stage", stage)).list("stage", SavedRollout::member));
    }
    return new RolloutPlan(
        saved.text("id"),
        new ClusterClient.Identity(saved.text("clusterId"), (int) saved.number("clusterVersion")),
        saved.text("from"),
        saved.text("to"),
        new RolloutPlan.Limits(
            Duration.ofSeconds(saved.number("bakeSeconds")),
            Duration.ofSeconds(saved.number("timeoutSeconds")),
            saved.number("slowdownPercent") / 100.0,
            saved.texts("ignored")),
        stages);
  }

  private static Member member(Fields saved) throws ClientException {
    return new Member(
        (int) saved.number("node"), saved.text("zone"), saved.text("host"), saved.text("url"));
  }

  private static Progress progress(Fields saved, List<Member> members) throws ClientException {
    SortedMap<String, Sample> reference = new TreeMap<>();
    for (Fields sample : saved.list("reference", each -> each)) {
      NavigableMap<Long, Long> latencies = new TreeMap<>();
      sample.elements("latencies").stream()
          .map(Responses::elements)
          .forEach(bucket -> latencies.put(number(bucket.get(0)), number(bucket.get(1))));
      reference.put(
          sample.text("kind"),
          new Sample(sample.number("requests"), sample.number("failures"), latencies));
    }
    return new Progress(
        Progress.Phase.valueOf(saved.text("phase")),
        saved.text("reason"),
        (int) saved.number("baked"),
        saved.elements("changed").stream().map(index -> members.get((int) number(index))).toList(),
        saved
            .list(
                "restarts",
                each ->
                    new Progress.Restart(
                        members.get((int) each.number("member")),
                        each.text("version"),
                        each.text("run")))
            .stream()
            .findFirst()
            .orElse(null),
        reference,
        traffic(saved.object("baseline")));
  }

  private static Traffic traffic(Fields saved) throws ClientException {
    SortedMap<String, SortedMap<String, Long>> counts = new TreeMap<>();
    for (Fields row : saved.list("outcomes", each -> each)) {
      counts
          .computeIfAbsent(row.text("operation"), _ -> new TreeMap<>())
          .put(row.text("outcome"), row.number("count"));
    }
    return new Traffic(new Outcomes(counts), saved.number("successes"), saved.number("millis"));
  }
}

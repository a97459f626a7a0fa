package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Sample;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// Writes a game day's report as one HTML page without scripts or external resources.
record HtmlReport(Result result, Timeline timeline) {
  /// From the best to the worst.
  private static final List<String> HEALTH_STATES =
      List.of("healthy", "at risk", "unknown", "failing");

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1_000.0);
  }

  /// Formats a time since the start as minutes and seconds.
  static String clock(Duration time) {
    return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
  }

  private static String sentence(String text) {
    return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  String render() {
    return page(
        result,
        new Html()
            .add(
                "%s<h2>Timeline</h2><div class='scroll'>%s</div>",
                figures(), new TimelineChart(result, timeline).render())
            .add("<p class='legend'>%s</p>", legend())
            .add("<h2>Checks</h2>%s<h2>Faults</h2>%s%s", checks(result), faults(), alarms()));
  }

  /// Returns a page with the verdict, followed by the details.
  static String page(Result result, Html details) {
    String verdict = result.verdict().toString();
    Html page =
        new Html()
            .add("<!doctype html><html lang='en'><head><meta charset='utf-8'>")
            .add("<meta name='viewport' content='width=device-width, initial-scale=1'>")
            .add("<title>Evenkeel game day: %s</title><style>", verdict);
    Html body =
        new Html()
            .add("<h1>Game day <span class='badge %s'>%s</span></h1>", verdict, sentence(verdict))
            .add("<p class='summary'>%s.</p>", sentence(result.summary()))
            .add(
                "<p class='muted'>%s · started %s · seed %d</p>",
                sentence(result.site()),
                result.started().truncatedTo(ChronoUnit.SECONDS),
                result.scenario().seed())
            .add("%s", details);
    return page + style() + "</style></head><body><main>" + body + "</main></body></html>\n";
  }

  private static String style() {
    try (InputStream in =
        Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Html legend() {
    Html legend = new Html();
    HEALTH_STATES.forEach(
        state -> legend.add("<span class='%s'>%s</span>", state.replace(' ', '-'), state));
    return legend.add("<span class='page'>page</span><span class='ticket'>ticket</span>");
  }

  private Html figures() {
    Sample all = timeline.requests(0, Long.MAX_VALUE);
    String figure = "<div><dt>%s</dt><dd>%s</dd></div>";
    // Rounded down, so that a failure never shows as 100%.
    double percent = Math.floor(10_000 * (1 - all.failureRatio())) / 100;
    return new Html()
        .add("<dl>")
        .add(figure, "Duration", clock(result.length()))
        .add(figure, "Faults", result.events().size())
        .add(figure, "Requests", String.format(Locale.ROOT, "%,d", all.requests()))
        .add(
            figure,
            "Availability",
            all.requests() == 0 ? "unknown" : String.format(Locale.ROOT, "%.2f%%", percent))
        .add(figure, "Median latency", String.format(Locale.ROOT, "%.1f ms", all.millis(0.5)))
        .add(
            figure,
            "Longest write stall",
            seconds(
                result.events().stream()
                    .map(Result.Event::stall)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO)))
        .add("</dl>");
  }

  /// @param headings a heading that begins with `>` is that of a numeric column
  private static Html table(Html rows, String... headings) {
    Html head = new Html();
    for (String heading : headings) {
      head.add(
          heading.startsWith(">") ? "<th class='number'>%s</th>" : "<th>%s</th>",
          heading.replace(">", ""));
    }
    return new Html()
        .add(
            "<div class='scroll'><table><thead><tr>%s</tr></thead><tbody>%s</tbody></table></div>",
            head, rows);
  }

  static Html checks(Result result) {
    Html rows = new Html();
    for (Result.Check check : result.checks()) {
      String evidence = check.detail().substring(check.headline().length()).strip();
      rows.add(
          "<tr><td class='name'>%s</td><td><span class='badge %s'>%s</span></td><td>%s%s</td></tr>",
          check.name(),
          check.verdict(),
          sentence(check.verdict().toString()),
          sentence(check.headline()),
          evidence.isEmpty()
              ? ""
              : new Html()
                  .add("<details><summary>Evidence</summary><pre>%s</pre></details>", evidence));
    }
    return table(rows, "Check", "Result", "Details");
  }

  private Html faults() {
    Html rows = new Html();
    int number = 0;
    for (Result.Event event : result.events()) {
      Sample requests = timeline.requests(event.from().toSeconds(), event.ended().toSeconds());
      rows.add(
          "<tr><td class='number'>%d</td><td class='number'>%s</td><td class='fault-name'>%s<br><span class='muted'>%s</span></td>",
          ++number,
          clock(event.from()),
          sentence(event.fault().toString()),
          sentence(event.note()) + (event.fault().losesQuorum() ? "; an outage is expected" : ""));
      rows.add(
          "<td class='number'>%,d of %,d</td><td class='number'>%s</td><td class='number'>%s</td><td>%s</td></tr>",
          requests.failures(),
          requests.requests(),
          seconds(event.stall()),
          event.hasRecovered() ? seconds(event.ended().minus(event.undone())) : "not seen",
          worstHealth(event));
    }
    return table(
        rows,
        ">#",
        ">Time",
        "Fault",
        ">Failed requests",
        ">Write stall",
        ">Recovery",
        "Reported by the cluster");
  }

  private Html worstHealth(Result.Event event) {
    return timeline.spans().stream()
        .filter(span ->
            span.to().compareTo(event.from()) > 0 && span.from().compareTo(event.ended()) < 0)
        .map(Timeline.Span::condition)
        .filter(condition -> condition.kind().equals(Timeline.HEALTH))
        .max(
            Comparator.comparingInt(condition ->
                2 * HEALTH_STATES.indexOf(condition.name())
                    + (condition.detail().isEmpty() ? 0 : 1)))
        .map(worst ->
            worst.detail().isEmpty()
                ? new Html().add("%s", sentence(worst.name()))
                : new Html()
                    .add(
                        "<details><summary>%s</summary>%s</details>",
                        sentence(worst.name()), sentence(worst.detail())))
        .orElseGet(() -> new Html().add("Not checked"));
  }

  private Html alarms() {
    List<Timeline.Span> alarms =
        timeline.spans().stream()
            .filter(span -> !span.condition().kind().equals(Timeline.HEALTH))
            .toList();
    Html rows = new Html();
    for (Timeline.Span span : alarms) {
      rows.add(
          "<tr><td class='number'>%s–%s</td><td>%s</td><td>%s</td><td>%s</td></tr>",
          clock(span.from()),
          clock(span.to()),
          span.condition().name(),
          sentence(span.condition().kind()),
          sentence(span.condition().detail()));
    }
    return alarms.isEmpty()
        ? rows
        : new Html().add("<h2>Alarms</h2>%s", table(rows, ">Time", "Alarm", "Severity", "Summary"));
  }
}

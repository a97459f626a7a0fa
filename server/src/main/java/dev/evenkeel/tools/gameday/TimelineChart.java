package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Draws faults, health, alarms, availability, throughput and latency over one time axis, as SVG.
final class TimelineChart {
  private static final int WIDTH = 1_040;
  private static final int LEFT = 72;
  private static final int PLOT_WIDTH = WIDTH - LEFT - 16;
  private static final int LANE_HEIGHT = 18;
  private static final int GAP = 6;
  private static final int CHART_HEIGHT = 84;
  private static final int TITLE_HEIGHT = 34;
  private static final int COLUMNS_MAX = 480;
  private static final int CHARACTER_WIDTH = 8;
  private static final int TICKS_MAX = 10;
  private static final List<Integer> TICK_SECONDS =
      List.of(5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 10_800);

  private final Result result;
  private final List<Timeline.Span> spans;
  private final long seconds;
  private final long secondsPerColumn;
  private final List<Sample> columns = new ArrayList<>();
  private final Html svg = new Html();

  /// The top of the next lane or chart.
  private int top;

  /// Maps values to heights from 0 to 1, and labels some of them.
  private record Scale(
      DoubleUnaryOperator height, List<Double> ticks, DoubleFunction<String> label) {}

  TimelineChart(Result result, Timeline timeline) {
    this.result = result;
    this.spans = timeline.spans();
    this.seconds = Math.max(1, result.length().toSeconds());
    this.secondsPerColumn = Math.ceilDiv(seconds, COLUMNS_MAX);
    for (long from = 0; from + secondsPerColumn <= seconds; from += secondsPerColumn) {
      columns.add(timeline.requests(from, from + secondsPerColumn - 1));
    }
  }

  Html render() {
    faults();
    lane(
        "Health",
        spans.stream().filter(span -> span.condition().kind().equals(Timeline.HEALTH)).toList());
    alarms();
    availability();
    throughput();
    latency();
    timeAxis();
    return new Html()
        .add(
            "<svg viewBox='0 0 %d %d' role='img' aria-label='Timeline of faults, health, alarms, availability and latency'>%s</svg>",
            WIDTH, top, svg);
  }

  private double x(Duration time) {
    return LEFT + PLOT_WIDTH * Math.min(1, time.toMillis() / 1_000.0 / seconds);
  }

  private void label(String text, double y) {
    svg.add("<text x='%d' y='%.1f' text-anchor='end'>%s</text>", LEFT - 8, y + 4, text);
  }

  /// Draws a bar with a tooltip, and with the first of the texts that fits.
  private void bar(String style, Duration from, Duration to, String tooltip, String... texts) {
    double width = Math.max(1.5, x(to) - x(from));
    svg.add(
        "<g class='%s'><title>%s</title><rect x='%.1f' y='%d' width='%.1f' height='%d' rx='2'/>",
        style, tooltip, x(from), top, width, LANE_HEIGHT);
    Stream.of(texts)
        .filter(text -> text.length() * CHARACTER_WIDTH <= width)
        .findFirst()
        .ifPresent(text ->
            svg.add(
                "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                x(from) + width / 2, top + 13, text));
    svg.add("</g>");
  }

  private void faults() {
    label("Faults", top + LANE_HEIGHT / 2.0);
    int number = 0;
    for (Result.Event event : result.events()) {
      number++;
      bar(
          "fault",
          event.from(),
          event.undone(),
          number + ". " + event.fault(),
          event.fault().kind().label(),
          Integer.toString(number));
    }
    top += LANE_HEIGHT + GAP;
  }

  private void lane(String name, List<Timeline.Span> drawn) {
    label(name, top + LANE_HEIGHT / 2.0);
    svg.add(
        "<rect class='track' x='%d' y='%d' width='%d' height='%d' rx='2'/>",
        LEFT, top, PLOT_WIDTH, LANE_HEIGHT);
    for (Timeline.Span span : drawn) {
      Timeline.Condition condition = span.condition();
      String style =
          condition.kind().equals(Timeline.HEALTH)
              ? condition.name().replace(' ', '-')
              : condition.kind();
      bar(
          style,
          span.from(),
          span.to(),
          condition.name() + (condition.detail().isEmpty() ? "" : ": " + condition.detail()),
          condition.name().split("/", -1)[0]);
    }
    top += LANE_HEIGHT + GAP;
  }

  /// Draws one lane for each kind of alarm, whatever its subjects.
  private void alarms() {
    SequencedMap<String, List<Timeline.Span>> kinds = new LinkedHashMap<>();
    for (Timeline.Span span : spans.reversed()) {
      if (!span.condition().kind().equals(Timeline.HEALTH)) {
        kinds
            .computeIfAbsent(span.condition().name().split("/", -1)[0], _ -> new ArrayList<>())
            .addFirst(span);
      }
    }
    String name = "Alarms";
    for (List<Timeline.Span> kind :
        kinds.isEmpty() ? List.of(List.<Timeline.Span>of()) : kinds.reversed().values()) {
      lane(name, kind);
      name = "";
    }
    if (kinds.isEmpty()) {
      svg.add("<text x='%d' y='%d'>none was seen</text>", LEFT + 8, top - GAP - 5);
    }
  }

  private void availability() {
    Scale scale =
        new Scale(
            percent -> percent / 100,
            List.of(0.0, 50.0, 100.0),
            percent -> Math.round(percent) + "%");
    frame(
        new Html().add("Availability: share of requests that succeeded at the first attempt"),
        scale);
    line(
        "first",
        scale,
        each -> each.requests() == 0 ? Double.NaN : 100 * (1 - each.failureRatio()));
    top += CHART_HEIGHT;
  }

  private void throughput() {
    ToDoubleFunction<Sample> rate =
        each -> (double) (each.requests() - each.failures()) / secondsPerColumn;
    double highest = Math.max(1, columns.stream().mapToDouble(rate).max().orElse(1));
    double unit = Math.pow(10, Math.floor(Math.log10(highest)));
    double max = Math.ceil(highest / unit) * unit;
    Scale scale =
        new Scale(
            value -> value / max,
            List.of(0.0, max / 2, max),
            value -> Long.toString(Math.round(value)));
    frame(new Html().add("Successful requests per second"), scale);
    line("first", scale, rate);
    top += CHART_HEIGHT;
  }

  private void latency() {
    Scale scale =
        new Scale(
            millis -> Math.log10(millis) / 4,
            List.of(1.0, 10.0, 100.0, 1_000.0, 10_000.0),
            millis ->
                millis < 1_000 ? Math.round(millis) + " ms" : Math.round(millis / 1_000) + " s");
    frame(
        new Html()
            .add(
                "Latency of successful requests: <tspan class='first'>median</tspan> and <tspan class='second'>p99</tspan>"),
        scale);
    line("second", scale, each -> each.timed() == 0 ? Double.NaN : each.millis(0.99));
    line("first", scale, each -> each.timed() == 0 ? Double.NaN : each.millis(0.5));
    top += CHART_HEIGHT;
  }

  private double y(Scale scale, double value) {
    return top + CHART_HEIGHT * (1 - Math.clamp(scale.height.applyAsDouble(value), 0, 1));
  }

  /// Draws a chart's title and grid, and shades the faults.
  private void frame(Html title, Scale scale) {
    top += TITLE_HEIGHT;
    svg.add("<text class='title' x='%d' y='%d'>%s</text>", LEFT, top - 9, title);
    for (Result.Event event : result.events()) {
      svg.add(
          "<rect class='shade' x='%.1f' y='%d' width='%.1f' height='%d'/>",
          x(event.from()), top, x(event.undone()) - x(event.from()), CHART_HEIGHT);
    }
    for (double tick : scale.ticks) {
      svg.add("<path class='grid' d='M%d %.1fh%d'/>", LEFT, y(scale, tick), PLOT_WIDTH);
      label(scale.label.apply(tick), y(scale, tick));
    }
  }

  /// Leaves a gap where there is no value.
  private void line(String style, Scale scale, ToDoubleFunction<Sample> value) {
    Html path = new Html();
    boolean isConnected = false;
    for (int i = 0; i < columns.size(); i++) {
      double each = value.applyAsDouble(columns.get(i));
      if (!Double.isNaN(each)) {
        path.add(
            isConnected ? "L%.1f %.1f" : "M%.1f %.1fh0",
            x(Duration.ofMillis((2L * i + 1) * secondsPerColumn * 500)),
            y(scale, each));
      }
      isConnected = !Double.isNaN(each);
    }
    svg.add("<path class='line %s' d='%s'/>", style, path);
  }

  private void timeAxis() {
    long step =
        TICK_SECONDS.stream()
            .filter(each -> seconds / each < TICKS_MAX)
            .findFirst()
            .orElse(TICK_SECONDS.getLast());
    for (long second = 0; second <= seconds; second += step) {
      Duration time = Duration.ofSeconds(second);
      svg.add(
          "<path class='grid' d='M%.1f %dv5'/><text x='%1$.1f' y='%d' text-anchor='middle'>%s</text>",
          x(time), top, top + 19, HtmlReport.clock(time));
    }
    top += 26;
  }
}

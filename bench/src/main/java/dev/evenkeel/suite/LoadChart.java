package dev.evenkeel.suite;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// An SVG chart of latency against offered load, with one panel for each workload. The latency axis
/// is logarithmic, so that it shows both the flat part and the saturation.
final class LoadChart {
  private static final String TITLE =
      "Latency against offered load, up to each server's saturation";
  private static final int WIDTH = 860;
  private static final int HEIGHT = 350;
  private static final int PANEL_WIDTH = 340;
  private static final int PANEL_HEIGHT = 220;
  private static final int LEFT = 70;
  private static final int GAP = 80;
  private static final int TOP = 80;
  private static final List<String> DECADES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s");
  private static final double MILLIS_MIN = 0.1;
  private static final List<String> COLORS = List.of("#0077bb", "#ee7733");
  private static final String DASHED = " stroke-dasharray=\"5 3\"";

  /// @param rate requests per second
  /// @param p50 in milliseconds, like `p99`
  record Point(String workload, String server, double rate, double p50, double p99) {}

  private final List<Point> points;
  private final List<String> servers;
  private final StringBuilder svg = new StringBuilder();

  private LoadChart(List<Point> points) {
    this.points = points;
    this.servers = points.stream().map(Point::server).distinct().toList();
  }

  /// @param points in the order of their rates, for each workload and server
  static String svg(List<Point> points) {
    return new LoadChart(points).draw();
  }

  private String draw() {
    add(
        """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" role="img" font-family="sans-serif" font-size="13" fill="#333">
        <title>%s</title>
        <rect width="100%%" height="100%%" fill="#fff"/>
        <text x="16" y="24" font-size="15" font-weight="bold">%3$s</text>\
        """,
        WIDTH, HEIGHT, TITLE);
    int x = 16;
    for (String server : servers) {
      for (String percentile : List.of("p50", "p99")) {
        add(
            "<path d=\"M%d 42h26\" stroke=\"%s\" stroke-width=\"2\"%s/><text x=\"%d\" y=\"46\">%s %s</text>",
            x, color(server), percentile.equals("p99") ? DASHED : "", x + 32, server, percentile);
        x += 140;
      }
    }
    List<String> workloads = points.stream().map(Point::workload).distinct().toList();
    for (int i = 0; i < workloads.size(); i++) {
      panel(workloads.get(i), LEFT + i * (PANEL_WIDTH + GAP));
    }
    return svg + "</svg>\n";
  }

  private void panel(String workload, int left) {
    List<Point> own = points.stream().filter(each -> each.workload.equals(workload)).toList();
    double rateMax = own.stream().mapToDouble(Point::rate).max().orElseThrow();
    double scale = PANEL_WIDTH / rateMax;
    add("<text x=\"%d\" y=\"%d\" font-weight=\"bold\">%s</text>", left, TOP - 10, workload);
    for (int i = 0; i < DECADES.size(); i++) {
      double y = y(MILLIS_MIN * Math.pow(10, i));
      add(
          "<path d=\"M%d %.1fh%d\" stroke=\"#ddd\"/><text x=\"%d\" y=\"%.1f\" text-anchor=\"end\">%s</text>",
          left, y, PANEL_WIDTH, left - 6, y + 4, DECADES.get(i));
    }
    long step = tickStep(rateMax);
    for (long rate = 0; rate <= rateMax; rate += step) {
      label(left + rate * scale, 18, Text.of("%,d", rate));
    }
    label(left + PANEL_WIDTH / 2.0, 38, "requests per second");
    for (String server : servers) {
      List<Point> curve = own.stream().filter(each -> each.server.equals(server)).toList();
      line(curve, left, scale, Point::p50, "");
      line(curve, left, scale, Point::p99, DASHED);
    }
  }

  /// Returns a round step that gives at most five labels after zero.
  private static long tickStep(double max) {
    long power = Math.round(Math.pow(10, Math.floor(Math.log10(max))));
    return max > 5 * power ? 2 * power : max > 2.5 * power ? power : power / 2;
  }

  private void label(double x, int below, String text) {
    add(
        "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%s</text>",
        x, TOP + PANEL_HEIGHT + below, text);
  }

  private void line(
      List<Point> curve, int left, double scale, ToDoubleFunction<Point> millis, String style) {
    add(
        "<path d=\"M%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"%s/>",
        curve.stream()
            .map(each ->
                Text.of("%.1f %.1f", left + each.rate * scale, y(millis.applyAsDouble(each))))
            .collect(Collectors.joining("L")),
        color(curve.getFirst().server),
        style);
  }

  /// @throws IllegalArgumentException if the axis does not include the latency
  private static double y(double millis) {
    double share = Math.log10(millis / MILLIS_MIN) / (DECADES.size() - 1);
    if (share < -0.05 || share > 1.02) {
      throw new IllegalArgumentException("the chart's axis does not include " + millis + " ms");
    }
    return TOP + PANEL_HEIGHT * (1 - share);
  }

  private String color(String server) {
    return COLORS.get(servers.indexOf(server));
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... values) {
    svg.append(Text.of(format, values)).append('\n');
  }
}

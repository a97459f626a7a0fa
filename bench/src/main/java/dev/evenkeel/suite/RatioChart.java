package dev.evenkeel.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// An SVG chart with one horizontal bar for each ratio, and a line at their common target.
final class RatioChart {
  private static final int WIDTH = 860;
  private static final int LEFT = 150;
  private static final int BARS = 470;
  private static final int TOP = 44;
  private static final int ROW = 30;

  private record Bar(String name, double ratio, String detail) {}

  private final String title;
  private final double target;
  private final List<Bar> bars = new ArrayList<>();

  RatioChart(String title, double target) {
    this.title = title;
    this.target = target;
  }

  void add(String name, double ratio, String detail) {
    bars.add(new Bar(name, ratio, detail));
  }

  String svg() {
    bars.sort(Comparator.comparingDouble(Bar::ratio));
    double scale = BARS / Math.max(2 * target, bars.getLast().ratio);
    int bottom = TOP + ROW * bars.size();
    StringBuilder svg =
        new StringBuilder(
            Text.of(
                """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" role="img" font-family="sans-serif" font-size="13" fill="#333">
                <title>%s</title>
                <rect width="100%%" height="100%%" fill="#fff"/>
                <text x="16" y="24" font-size="15" font-weight="bold">%3$s</text>
                """,
                WIDTH, bottom + 30, title));
    for (int i = 0; i < bars.size(); i++) {
      Bar bar = bars.get(i);
      int y = TOP + ROW * i;
      svg.append(
          Text.of(
              """
              <text x="%d" y="%d" text-anchor="end">%s</text>
              <rect x="%d" y="%d" width="%.1f" height="20" fill="%s"/>
              <text x="%d" y="%2$d" text-anchor="end" font-weight="bold">%.1f×</text>
              <text x="%d" y="%2$d" fill="#666">%s</text>
              """,
              LEFT - 10,
              y + 15,
              bar.name,
              LEFT,
              y,
              bar.ratio * scale,
              bar.ratio <= target ? "#0077bb" : "#ee7733",
              LEFT + BARS + 48,
              bar.ratio,
              LEFT + BARS + 58,
              bar.detail));
    }
    svg.append(
        Text.of(
            """
            <path d="M%.1f %dV%d" stroke="#333" stroke-dasharray="4 3"/>
            <text x="%1$.1f" y="%d" text-anchor="middle">target %.1f×</text>
            </svg>
            """,
            LEFT + target * scale, TOP - 6, bottom, bottom + 16, target));
    return svg.toString();
  }
}

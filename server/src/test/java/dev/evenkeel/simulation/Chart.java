package dev.evenkeel.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// An SVG line chart made of vertically stacked panels, usually over time.
public final class Chart {
  private static final int WIDTH = 860;
  private static final int PANEL = 190;
  private static final int LEFT = 70;
  private static final int RIGHT = 20;
  private static final int TOP = 44;
  private static final int GAP = 58;

  /// A colorblind-safe palette that works on both light and dark backgrounds.
  private static final List<String> COLOURS = List.of("#0077bb", "#ee7733", "#009988", "#cc3311");

  private final String title;
  private final List<Panel> panels = new ArrayList<>();

  /// Event labels by position on the horizontal axis.
  private final Map<Double, String> marks = new TreeMap<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Line(String name, double[] values) {}

  private record Panel(String name, Axis axis, List<Line> lines) {
    double max() {
      return lines.stream().flatMapToDouble(line -> Arrays.stream(line.values)).max().orElse(1);
    }
  }

  public Chart(String title) {
    this.title = title;
  }

  /// Starts a new panel below the existing ones.
  public Chart panel(String name, Axis axis) {
    panels.add(new Panel(name, axis, new ArrayList<>()));
    return this;
  }

  /// Adds a line to the last panel.
  public Chart line(String name, double[] values) {
    panels.getLast().lines.add(new Line(name, values.clone()));
    return this;
  }

  /// Marks an event in all panels.
  ///
  /// @param where the position on the horizontal axis
  public Chart mark(double where, String what) {
    marks.put(where, what);
    return this;
  }

  public void write(Path file) throws IOException {
    StringBuilder svg = new StringBuilder();
    int height = TOP + panels.size() * (PANEL + GAP);
    svg.append(
        text(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" "
                + "font-family=\"sans-serif\" font-size=\"13\" fill=\"#333\">%n"
                + "<title>%s</title>%n<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>%n"
                + "<text x=\"%d\" y=\"20\" font-size=\"15\" font-weight=\"bold\">%s</text>%n",
            WIDTH, height, title, LEFT, title));
    for (int i = 0; i < panels.size(); i++) {
      draw(panels.get(i), TOP + i * (PANEL + GAP) + 18, svg);
    }
    Files.writeString(file, svg.append("</svg>\n"), UTF_8);
  }

  private void draw(Panel panel, int top, StringBuilder svg) {
    int width = WIDTH - LEFT - RIGHT;
    double max = round(panel.max());
    double length = panel.axis.length();
    svg.append(text("<text x=\"%d\" y=\"%d\">%s</text>%n", LEFT, top - 8, panel.name));
    for (int part = 0; part <= 4; part++) {
      double y = top + PANEL - PANEL * part / 4.0;
      svg.append(
          text(
              "<path d=\"M%d %.1fh%d\" stroke=\"#ddd\"/><text x=\"%d\" y=\"%.1f\" "
                  + "text-anchor=\"end\">%s</text>%n",
              LEFT, y, width, LEFT - 6, y + 4, formatTick(max * part / 4)));
    }
    panel
        .axis
        .labels()
        .forEach((where, label) ->
            svg.append(
                text(
                    "<text x=\"%.1f\" y=\"%d\" text-anchor=\"%s\">%s</text>%n",
                    LEFT + width * where / length,
                    top + PANEL + 16,
                    where < length ? "middle" : "end",
                    label)));
    double from = WIDTH - RIGHT;
    for (int i = panel.lines.size() - 1; i >= 0; i--) {
      Line line = panel.lines.get(i);
      String colour = COLOURS.get(i);
      StringBuilder path = new StringBuilder();
      for (int at = 0; at < line.values.length; at++) {
        double x = LEFT + width * (at + 0.5) * panel.axis.step() / length;
        double y = top + PANEL - PANEL * line.values[at] / max;
        path.append(text("%s%.1f %.1f", at == 0 ? "M" : "L", x, y));
      }
      svg.append(
          text("<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>%n", path, colour));
      svg.append(
          text(
              "<text x=\"%.1f\" y=\"%d\" text-anchor=\"end\" fill=\"%s\">%s</text>%n",
              from, top - 8, colour, line.name));
      from -= 22 + 7.0 * line.name.length();
    }
    marks.forEach((where, what) -> {
      double x = LEFT + width * where / length;
      svg.append(
          text(
              "<path d=\"M%.1f %dv%d\" stroke=\"#999\" stroke-dasharray=\"4 3\"/>"
                  + "<text x=\"%.1f\" y=\"%d\" fill=\"#666\" stroke=\"#fff\" stroke-width=\"4\" "
                  + "paint-order=\"stroke\">%s</text>%n",
              x, top, PANEL, x + 4, top + PANEL - 6, panel.equals(panels.getFirst()) ? what : ""));
    });
  }

  /// Rounds up to a convenient axis limit.
  private static double round(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(Math.max(value, 1e-9))));
    for (double step : new double[] {1, 2, 4, 5, 8, 10}) {
      if (value <= step * power * 1.000_1) {
        return step * power;
      }
    }
    return 10 * power;
  }

  private static String formatTick(double value) {
    return value == Math.rint(value) || value >= 10 ? text("%,.0f", value) : text("%.2f", value);
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}

package dev.evenkeel.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatioChartTest {
  @Test
  void labelsABarWithThePairThatHasTheMedianRatio(@TempDir Path directory) throws IOException {
    // The medians of the two sides are 90 and 20, and neither belongs to the median pair.
    double[] during = {50, 90, 400};
    double[] steady = {5, 30, 20};

    assertThat(draw(directory, during, steady)).contains(">10.0×<", ">50.0 ms, steady 5.0 ms<");
  }

  @Test
  void showsTheWorseOfTwoMiddlePairs(@TempDir Path directory) throws IOException {
    double[] during = {8, 20};
    double[] steady = {2, 10};

    assertThat(draw(directory, during, steady)).contains(">4.0×<", ">8.0 ms, steady 2.0 ms<");
  }

  private static String draw(Path directory, double[] during, double[] steady) throws IOException {
    RatioChart chart = new RatioChart("Latency", 1.5);
    chart.add("Restart", during, steady);
    Path file = directory.resolve("chart.svg");
    chart.write(file);
    return Files.readString(file);
  }
}

package dev.evenkeel.simulation.split;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.Axis;
import dev.evenkeel.simulation.Chart;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;

/// Simulates an on-demand table whose writes grow from 500 to 8,000 per second, executing every
/// request on a three-node cluster. Charts the requested, served and throttled writes and the
/// number of partitions.
final class GrowingTraffic {
  private static final int FIRST = 500;
  private static final int LAST = 8_000;
  private static final int GROWS_SECONDS = 30 * 60;
  private static final int SECONDS = 40 * 60;
  private static final int STEPS_PER_SECOND = 100;
  private static final int CUSTOMERS = 5_000;

  /// The seconds between two data points.
  private static final int BIN = 10;

  private static final int PARTITIONS = 4;

  private final Calls region =
      Calls.start(1, 3, PARTITIONS, each -> each.capacity(CapacityMode.ENFORCE));
  private final Random random = new Random(2);

  private final double[] requested = new double[SECONDS / BIN];
  private final double[] served = new double[SECONDS / BIN];
  private final double[] throttled = new double[SECONDS / BIN];
  private final double[] partitions = new double[SECONDS / BIN];

  static void main(String[] arguments) throws IOException {
    GrowingTraffic growing = new GrowingTraffic();
    growing.run();
    growing.draw(Path.of(arguments[0]));
  }

  private void run() {
    region.create("tab");
    double due = 0;
    for (int second = 0; second < SECONDS; second++) {
      int bin = second / BIN;
      double rate = FIRST + (LAST - FIRST) * Math.min(1, (double) second / GROWS_SECONDS);
      for (int step = 0; step < STEPS_PER_SECOND; step++) {
        for (due += rate / STEPS_PER_SECOND; due >= 1; due--) {
          write(bin);
        }
        region.sleep(Calls.SECOND / STEPS_PER_SECOND);
      }
      region.region.call(
          "ListPartitions",
          "{\"TableName\":\"tab\"}",
          response -> partitions[bin] = response.body().split("\"from\"", -1).length - 1);
      if (second % 60 == 59) {
        System.out.printf(
            Locale.ROOT,
            "minute %d: %.0f asked, %.0f served, %.0f partitions%n",
            second / 60 + 1,
            requested[bin],
            served[bin],
            partitions[bin]);
      }
    }
  }

  private void write(int bin) {
    requested[bin] += 1.0 / BIN;
    region.region.call(
        "PutItem",
        "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"" + random.nextInt(CUSTOMERS) + "\"}}}",
        response -> {
          served[bin] += response.isOk() ? 1.0 / BIN : 0;
          throttled[bin] += response.error().equals("ThrottlingException") ? 1.0 / BIN : 0;
        });
  }

  private void draw(Path directory) throws IOException {
    double all = 0;
    double totalThrottled = 0;
    for (int bin = 0; bin < requested.length; bin++) {
      all += requested[bin];
      totalThrottled += throttled[bin];
    }
    System.out.println(
        String.format(
            Locale.ROOT,
            "%,.0f writes, of them %.3f %% throttled; %d partitions at first, %d at the end",
            all * BIN,
            100 * totalThrottled / all,
            PARTITIONS,
            (int) partitions[partitions.length - 1]));
    Axis time = Axis.time(BIN / 60.0, requested.length, 10, "min");
    new Chart("An on-demand table grows from 500 to 8,000 writes per second")
        .panel("writes per second", time)
        .line("requested", requested)
        .line("served", served)
        .panel("throttled writes per second", time)
        .line("throttled", throttled)
        .panel("partitions", time)
        .line("partitions", partitions)
        .write(directory.resolve("growing-table.svg"));
  }
}

package dev.evenkeel.chaos.soak;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The entry point of `make soak-growth`, which evaluates the samples that [SoakTest] has saved.
@Tag("soak")
class SoakGrowthTest {
  @Test
  void nothingGrows() throws IOException {
    Samples samples = Samples.read(SoakTest.DIRECTORY.resolve(Samples.FILE));
    SoakTest.assertNoneFailed(Growth.checks(samples), SoakTest.DIRECTORY.resolve("growth.txt"));
  }
}

package dev.evenkeel.tools.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalFlagsTest {
  @ParameterizedTest
  @CsvSource({
    "start -sharedDb -inMemory -port 8001, start --in-memory --port 8001",
    "start -dbPath . -cors * -disableTelemetry, start --data-dir ./evenkeel-data --cors-origin *",
    "start --sharedDb --inMemory --dbPath d, start --in-memory --data-dir d/evenkeel-data",
    "start -dbPath -sharedDb, start --data-dir",
    "start --data-dir data --zones 1, start --data-dir data --zones 1"
  })
  void translates(String given, String expected) {
    assertThat(LocalFlags.translate(given.split(" "))).containsExactly(expected.split(" "));
  }
}

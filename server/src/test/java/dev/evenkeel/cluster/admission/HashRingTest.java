package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Usage;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class HashRingTest {
  private static final long TABLES = 10_000;

  @Test
  void reassignsOnlyTheTablesOfARemovedServer() {
    HashRing all = new HashRing(List.of(1L, 2L, 3L, 4L));
    HashRing fewer = new HashRing(List.of(1L, 2L, 4L));

    assertThat(LongStream.range(0, TABLES).map(table -> Usage.meter(table, true)))
        .allMatch(meter -> server(all, meter) == 3 || server(all, meter) == server(fewer, meter));
  }

  @Test
  void spreadsTablesEvenly() {
    HashRing ring = new HashRing(List.of(1L, 2L, 3L, 4L));

    for (long server = 1; server <= 4; server++) {
      long wanted = server;
      assertThat(
              LongStream.range(0, TABLES)
                  .filter(table -> server(ring, Usage.meter(table, false)) == wanted)
                  .count())
          .isBetween(TABLES / 6, TABLES * 2 / 5);
    }
  }

  @Test
  void emptyRingReturnsNull() {
    assertThat(new HashRing(List.of()).server(1)).isNull();
  }

  private static long server(HashRing ring, long meter) {
    return Objects.requireNonNull(ring.server(meter));
  }
}

package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class RosterTest {
  private static final Roster.Location LOCATION = new Roster.Location("a", "db-1.example", 9_000);
  private static final Roster TWO =
      Roster.NONE.with(1, LOCATION).with(12, new Roster.Location("eu-1b", "::1", 9_001));

  @Test
  void survivesARoundTrip() {
    assertThat(TWO).hasToString("version=2\n1=a@db-1.example:9000\n12=eu-1b@[::1]:9001\n");
    assertThat(Roster.parse(TWO.toString())).isEqualTo(TWO);
    Roster drained = TWO.leaving(1, true).leaving(12, true).leaving(1, false);
    assertThat(drained.toString()).endsWith("leaving=12\n");
    assertThat(Roster.parse(drained.toString())).isEqualTo(drained);
    Roster one = drained.without(12).without(3);
    assertThat(one.toString()).endsWith("gone=3 12\n");
    assertThat(Roster.parse(one.toString())).isEqualTo(one);
    assertThat(Roster.parse(Roster.NONE.toString())).isEqualTo(Roster.NONE);
  }

  @Test
  void ignoresUnknownLines() {
    assertThat(Roster.parse("version=1\n1=a@db-1.example:9000\nmood=fine\n"))
        .isEqualTo(Roster.NONE.with(1, LOCATION));
  }

  @Test
  void rejectsTextWithoutAVersion() {
    assertThatIllegalArgumentException().isThrownBy(() -> Roster.parse("1=a@h:1"));
  }
}

package dev.evenkeel.data.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceParentTest {
  private static final String TRACE = "5759e988aabbccddeeff001122334455";
  private static final String SPAN = "00aa11bb22cc33dd";
  private static final String ROOT = "Root=1-5759e988-aabbccddeeff001122334455";

  @Test
  void readsBothHeaders() {
    TraceParent sampled = new TraceParent(TRACE, SPAN, true);
    assertThat(TraceParent.parse("00-" + TRACE + "-" + SPAN + "-03")).isEqualTo(sampled);
    assertThat(TraceParent.parse("01-" + TRACE + "-" + SPAN + "-01-more")).isEqualTo(sampled);
    assertThat(TraceParent.parse("Self=x; Sampled=1;" + ROOT + ";Parent=" + SPAN))
        .isEqualTo(sampled);
    assertThat(TraceParent.parse("00-" + TRACE + "-" + SPAN + "-02"))
        .isEqualTo(new TraceParent(TRACE, SPAN, false));
    assertThat(TraceParent.parse(ROOT + ";Sampled=?")).isEqualTo(new TraceParent(TRACE, "", null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ff-" + TRACE + "-" + SPAN + "-01",
        "00-" + TRACE + "-" + SPAN + "-01-more",
        "00-" + TRACE + "-0000000000000000-01",
        "00-00000000000000000000000000000000-" + SPAN + "-01",
        ROOT + "0",
        "Parent=" + SPAN
      })
  void ignoresAnInvalidHeader(String header) {
    assertThat(TraceParent.parse(header)).isNull();
  }
}

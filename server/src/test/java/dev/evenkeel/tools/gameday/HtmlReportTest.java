package dev.evenkeel.tools.gameday;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.Result.Check;
import dev.evenkeel.tools.gameday.Result.Verdict;
import dev.evenkeel.tools.workload.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HtmlReportTest {
  private static final String MARKUP = "<script>'\"%s&";
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Timeline timeline = new Timeline(new Timing(RealEnvironment.CLOCK, _ -> {}));

  private static Result result(Duration length, String stopReason, Verdict... verdicts) {
    Fault fault = new Fault(Fault.Kind.LOSE_ZONE, List.of(new Member(1, MARKUP, "host", "url")));
    return new Result(
        MARKUP,
        new Scenario(List.of(fault.kind(), fault.kind()), 1, SECOND, SECOND, 100),
        Instant.EPOCH,
        length,
        List.of(new Result.Event(fault, Duration.ZERO, SECOND, SECOND, false, SECOND, MARKUP)),
        Stream.of(verdicts)
            .map(verdict -> new Check("Scrub", verdict, verdict + MARKUP + "\n" + MARKUP))
            .toList(),
        stopReason);
  }

  @Test
  void theClustersTextStaysText() {
    timeline.observe(
        List.of(
            new Timeline.Condition(Timeline.PAGE, MARKUP, MARKUP),
            new Timeline.Condition(Timeline.HEALTH, MARKUP, MARKUP)),
        Duration.ZERO);

    String page = new HtmlReport(result(SECOND, MARKUP, Verdict.FAILED), timeline).render();

    assertThat(page).doesNotContain("<script", "'\"").contains("&lt;script&gt;&#39;&quot;%s&amp;");
  }

  @Test
  void aReportWithoutRequestsClaimsNoAvailability() {
    String page =
        new HtmlReport(result(Duration.ZERO, "interrupted", Verdict.INCOMPLETE), timeline).render();
    assertThat(page)
        .contains("<dt>Availability</dt><dd>unknown</dd>", "Not checked")
        .doesNotContain("NaN", "Infinity");
  }

  @Test
  void oneFailureIsNeverRoundedAwayAndALongRunStaysSmall() {
    IntStream.range(0, 30_000).forEach(_ -> timeline.record(Outcome.READ, Duration.ofMillis(1)));
    timeline.record(Outcome.SERVER_ERROR, Duration.ZERO);

    String page = new HtmlReport(result(Duration.ofDays(2), "", Verdict.PASSED), timeline).render();

    assertThat(page).contains("<dd>99.99%</dd>").hasSizeLessThan(60_000);
  }

  @Test
  void aGameDayPassesOnlyIfEverythingRanAndPassed() {
    assertThat(result(SECOND, "", Verdict.PASSED, Verdict.PASSED).verdict())
        .isEqualTo(Verdict.PASSED);
    assertThat(result(SECOND, "", Verdict.PASSED, Verdict.INCOMPLETE).verdict())
        .isEqualTo(Verdict.INCOMPLETE);
    assertThat(result(SECOND, "an alarm", Verdict.PASSED).summary())
        .isEqualTo("stopped after 1 of 2 faults: an alarm");
    assertThat(result(SECOND, "an alarm", Verdict.INCOMPLETE, Verdict.FAILED).summary())
        .startsWith("failed");
  }
}

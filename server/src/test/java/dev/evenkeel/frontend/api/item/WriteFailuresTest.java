package dev.evenkeel.frontend.api.item;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import org.junit.jupiter.api.Test;

class WriteFailuresTest {
  @Test
  void notLeaderIsRetryable() {
    ApiException error = WriteFailures.error(new NotLeader(3));
    assertThat(error.kind()).isEqualTo(ApiException.Kind.SERVICE_UNAVAILABLE);
    assertThat(error.kind().status()).isEqualTo(503);
    assertThat(error.members()).isEmpty();
  }

  @Test
  void unknownOutcomeIsNotReportedAsDefiniteFailure() {
    ApiException error = WriteFailures.error(new WriteOutcome.Unknown("the log failed"));
    assertThat(error.kind()).isEqualTo(ApiException.Kind.INTERNAL);
    assertThat(error).hasMessageContaining("may have been applied: the log failed");
  }
}

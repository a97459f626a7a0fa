package dev.evenkeel.frontend.api.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.wire.JsonOut;
import org.junit.jupiter.api.Test;

/// A backup shows the TTL setting that `UpdateTimeToLive` last acknowledged, however soon it
/// follows.
class BackupJsonTest {
  @Test
  void ttlThatIsBeingEnabledIsEnabled() {
    assertThat(description(Expiry.Status.ENABLING)).contains("\"TimeToLiveStatus\":\"ENABLED\"");
  }

  @Test
  void disabledTtlIsOmitted() {
    assertThat(description(Expiry.Status.DISABLING)).doesNotContain("TimeToLive");
  }

  private static String description(Expiry.Status status) {
    Table table =
        Tables.rich(7, "tab", Table.Status.ACTIVE)
            .withDerivedState(state -> state.withExpiry(new Expiry("ttl", status)));
    JsonOut out = JsonOut.start();
    BackupJson.description(
        Backup.started("id", "name", table, 1, Backup.Type.USER),
        RetentionLimits.DEFAULT,
        new Arns("local"),
        out);
    return out.toText();
  }
}

package dev.evenkeel.tools.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.GoldenResponsesTest;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusScreenTest {
  @ParameterizedTest
  @CsvSource({"here, true", "away, false", "routes, false"})
  void reportsAMissingArchiveOnlyIfAStorageNodeIsReachable(String state, boolean isReported)
      throws Exception {
    String json =
        GoldenResponsesTest.status(
            "'state':'failing','fleet':[{'node':1,'zone':'a','state':'%s','replicas':3,'leads':1,'bytes':0,'address':''}]"
                .formatted(state));
    Fields status = new Fields("test", Responses.members(JsonText.parse(json)));

    assertThat(StatusScreen.lines(status.as(StatusReport.class)))
        .filteredOn(line -> line.contains("no archive"))
        .hasSize(isReported ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          [] | [] | key ab on every node
          ['node 3'] | [] | key ab
          [] | [{'setting':'active-encryption-key','processes':['node 2']}] | key ab
          """)
  void confirmsTheKeyOnlyIfEveryProcessUsesIt(String unknown, String differences, String end)
      throws Exception {
    String json =
        GoldenResponsesTest.status(
            GoldenResponsesTest.ARCHIVE,
            "'encryption':{'archiveKey':'ab','volumesDeclared':false,'warning':''},"
                + "'settings':{'compared':3,'unknown':%s,'differences':%s}"
                    .formatted(unknown, differences));
    Fields status = new Fields("test", Responses.members(JsonText.parse(json)));

    List<String> lines = StatusScreen.lines(status.as(StatusReport.class));

    assertThat(lines).contains("  new archive objects are encrypted with " + end);
    assertThat(lines.getFirst())
        .endsWith(differences.equals("[]") ? "is healthy" : "have different settings");
    assertThat(lines)
        .filteredOn(line -> line.contains("active-encryption-key differs on node 2"))
        .hasSize(differences.equals("[]") ? 0 : 1);
  }
}

package dev.evenkeel.tools.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusScreenTest {
  @ParameterizedTest
  @CsvSource({"here, true", "away, false", "routes, false"})
  void reportsAMissingArchiveOnlyIfAStorageNodeIsReachable(String state, boolean isReported)
      throws Exception {
    String status =
        """
        {"region":"local","state":"failing","problems":[],"archive":{},"fleet":[
          {"node":1,"zone":"a","state":"STATE","replicas":3,"leads":1,"bytes":0,"address":""}]}
        """
            .replace("STATE", state);

    assertThat(StatusScreen.lines(Responses.members(JsonText.parse(status))))
        .filteredOn(line -> line.contains("no archive"))
        .hasSize(isReported ? 1 : 0);
  }
}

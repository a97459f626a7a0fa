package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that unsupported resources are reported as absent, so that tools that query them keep
/// working.
final class PlaceholderOperationsTest {
  private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/abc";

  private final TestTables tables = new TestTables();

  @BeforeEach
  void begin() {
    tables.create("abc");
  }

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ListBackups,BackupSummaries", "ListGlobalTables,GlobalTables"})
  void listsAreEmpty(String operation, String member) {
    assertThat(tables.call(operation, "{}")).isEqualTo("{\"" + member + "\":[]}");
  }

  @ParameterizedTest
  @CsvSource({"DescribeBackup,Backup,backup", "DeleteBackup,Backup,backup"})
  void individualResourcesAreNotFound(String operation, String what, String part) {
    String one = ARN + "/" + part + "/01791504762511-2779fadd";
    assertThat(tables.rejection(operation, "{\"" + what + "Arn\":\"" + one + "\"}"))
        .isEqualTo(what + "NotFoundException: " + what + " not found: " + one);
    assertThat(tables.rejection(operation, "{\"" + what + "Arn\":\"" + ARN + "\"}"))
        .isEqualTo("ValidationException: Invalid " + what + " ARN");
  }

  @ParameterizedTest
  @CsvSource({
    "DescribeGlobalTable,GlobalTableName,GlobalTableNotFoundException: Global table not found: ",
    "DescribeGlobalTableSettings,GlobalTableName,'GlobalTableNotFoundException: '"
  })
  void noTableIsGlobal(String operation, String member, String start) {
    assertThat(tables.rejection(operation, "{\"" + member + "\":\"abc\"}").replace("  ", " "))
        .isEqualTo(start.strip() + " Global table with name: 'abc' does not exist.");
  }

  @Test
  void rejectsReversedBackupTimeRange() {
    String range = "{\"TimeRangeLowerBound\":%s,\"TimeRangeUpperBound\":1791504762.5}";
    assertThat(tables.call("ListBackups", range.formatted("1791504762")))
        .isEqualTo("{\"BackupSummaries\":[]}");
    assertThat(tables.rejection("ListBackups", range.formatted("1791504763")))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Time range lower bound"
                + " must be less than or equal to upper bound");
  }
}

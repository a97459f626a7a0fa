package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// In a single-process region, a read of a global index reflects every earlier write.
class IndexReadAfterWriteTest {
  private static final int ROUNDS = 200;

  @RegisterExtension private final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTable() {
    database.ok("CreateTable", NewTable.of("Tab", "h:S").global("byG", "g:S", "ALL").json());
  }

  private String query(int round) {
    return database.ok(
        "Query",
        """
        'IndexName':'byG','KeyConditionExpression':'g=:g',\
        'ExpressionAttributeValues':{':g':{'S':'%d'}}\
        """
            .formatted(round));
  }

  private void put(int round) {
    database.ok("PutItem", "'Item':{'h':{'S':'a'},'g':{'S':'%d'}}".formatted(round));
  }

  @Test
  void queryReflectsLatestWrite() {
    for (int round = 1; round <= ROUNDS; round++) {
      put(round);
      assertThat(query(round)).as("round %d", round).contains("'Count':1");
      assertThat(query(round - 1)).as("round %d", round).contains("'Count':0");
    }
  }

  @Test
  void scanReflectsLatestWrite() {
    for (int round = 1; round <= ROUNDS; round++) {
      put(round);
      assertThat(database.ok("Scan", "'IndexName':'byG'")).contains("'g':{'S':'" + round + "'}");
    }
  }

  @Test
  void statementReflectsLatestWrite() {
    for (int round = 1; round <= ROUNDS; round++) {
      put(round);
      String select =
          "{'Statement':'SELECT g FROM Tab.byG WHERE g = ?','Parameters':[{'S':'" + round + "'}]}";
      assertThat(database.ok("ExecuteStatement", select))
          .isEqualTo("{'Items':[{'g':{'S':'" + round + "'}}]}");
    }
  }

  @Test
  void queryReflectsWritesLargerThanOneIndexBatch() {
    for (int round = 1; round <= 40; round++) {
      StringBuilder puts = new StringBuilder();
      for (int i = 0; i < 25; i++) {
        puts.append(i == 0 ? "" : ",")
            .append(
                "{'PutRequest':{'Item':{'h':{'S':'%d'},'g':{'S':'%d'},'f':{'S':'%s'}}}}"
                    .formatted(i, round, "f".repeat(30_000)));
      }
      database.ok("BatchWriteItem", "{'RequestItems':{'Tab':[" + puts + "]}}");
      assertThat(query(round)).as("round %d", round).contains("'Count':25");
    }
  }
}

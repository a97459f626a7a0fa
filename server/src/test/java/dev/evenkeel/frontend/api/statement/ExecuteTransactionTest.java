package dev.evenkeel.frontend.api.statement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests PartiQL transactions.
final class ExecuteTransactionTest {
  @RegisterExtension final TestDatabase database = new TestDatabase();

  @BeforeEach
  void createTables() {
    database.create("Tab", "h:S r:N");
    database.create("Other", "k:S");
    database.ok("PutItem", "'Item':{'h':{'S':'a'},'r':{'N':'1'},'n':{'N':'5'}}");
    database.ok("PutItem", "{'TableName':'Other','Item':{'k':{'S':'o'},'n':{'N':'1'}}}");
  }

  private static String request(String... statements) {
    StringBuilder all = new StringBuilder("{'TransactStatements':[");
    for (String statement : statements) {
      all.append(all.charAt(all.length() - 1) == '}' ? "," : "")
          .append("{'Statement':'")
          .append(statement.replace("'", "\\u0027"))
          .append("'}");
    }
    return all + "],'ReturnConsumedCapacity':'TOTAL'}";
  }

  @Test
  void returnsReadsInStatementOrder() {
    assertThat(
            database.ok(
                "ExecuteTransaction",
                request(
                    "SELECT n FROM Other WHERE k = 'o'",
                    "SELECT * FROM Tab WHERE h = 'none' AND r = 1",
                    "SELECT n FROM Tab WHERE h = 'a' AND r = 1")))
        .startsWith("{'Responses':[{'Item':{'n':{'N':'1'}}},{},{'Item':{'n':{'N':'5'}}}],")
        .contains("{'TableName':'Tab','CapacityUnits':4.0,'ReadCapacityUnits':4.0}");
  }

  @Test
  void appliesWritesAtomically() {
    assertThat(
            database.ok(
                "ExecuteTransaction",
                request(
                    "EXISTS(SELECT * FROM Other WHERE k = 'o' AND n = 1)",
                    "INSERT INTO Tab VALUE {'h': 'b', 'r': 2}",
                    "UPDATE Tab SET n = n + 1 WHERE h = 'a' AND r = 1")))
        .startsWith("{'Responses':[],");
    assertThat(database.ok("Scan", "{'TableName':'Tab','Select':'COUNT'}")).contains("'Count':2");
    assertThat(database.ok("GetItem", "'Key':{'h':{'S':'a'},'r':{'N':'1'}}"))
        .contains("'n':{'N':'6'}");
  }

  @Test
  void oneFailureCancelsAllWrites() {
    assertThat(
            database.rejectionBody(
                "ExecuteTransaction",
                request(
                    "DELETE FROM Tab WHERE h = 'a' AND r = 1",
                    "EXISTS(SELECT * FROM Other WHERE k = 'o' AND n = 2)")))
        .contains("TransactionCanceledException")
        .contains("[None, ConditionalCheckFailed]");
    assertThat(database.ok("GetItem", "'Key':{'h':{'S':'a'},'r':{'N':'1'}}")).contains("'Item'");
  }

  @Test
  void rejectsInvalidTransactions() {
    String read = "SELECT * FROM Other WHERE k = 'o'";
    String write = "DELETE FROM Tab WHERE h = 'a' AND r = 1";
    assertThat(database.rejection("ExecuteTransaction", request(read, write)))
        .endsWith("does not support both read and write operations in the same request.");
    assertThat(database.rejection("ExecuteTransaction", request("SELECT * FROM Other")))
        .endsWith(
            "Validation failed in TransactStatements[0]: Select statements within ExecuteTransaction must specify the primary key in the where clause.");
    assertThat(database.rejection("ExecuteTransaction", request(write, write)))
        .endsWith("Transaction request cannot include multiple operations on one item");
    assertThat(database.rejection("ExecuteTransaction", request(write + " RETURNING ALL OLD *")))
        .endsWith("RETURNING clause is not supported in ExecuteTransaction.");
  }

  @Test
  void reportsDuplicateItemsAndMissingTablesAsReasons() {
    String write = "DELETE FROM Tab WHERE h = 'a' AND r = 1";
    assertThat(
            database.rejectionBody(
                "ExecuteTransaction", request(write, "INSERT INTO Other VALUE {'k': 'o'}")))
        .contains("TransactionCanceledException", "[None, DuplicateItem]");
    assertThat(
            database.rejectionBody(
                "ExecuteTransaction", request(write, "DELETE FROM Nope WHERE k = 'o'")))
        .contains("TransactionCanceledException", "[None, ResourceNotFound]");
    assertThat(
            database.rejectionBody(
                "ExecuteTransaction", request("SELECT * FROM Nope WHERE k = 'o'")))
        .contains("TransactionCanceledException", "[ResourceNotFound]");
  }

  @Test
  void rejectsIndexReads() {
    assertThat(
            database.rejection(
                "ExecuteTransaction", request("SELECT * FROM Tab.byN WHERE h = 'a'")))
        .isEqualTo(
            "ValidationException: Validation failed in TransactStatements[0]: Reads on indices are not supported within transactions.");
  }
}

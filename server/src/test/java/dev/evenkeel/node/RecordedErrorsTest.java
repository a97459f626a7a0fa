package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks errors that were recorded from AWS, for each operation that they concern.
class RecordedErrorsTest {
  private static KeyedNode node;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = new KeyedNode(data, "in-memory=true");
    node.root()
        .call(
            "CreateTable",
            NewTable.of("things", "p:S s:S").local("local", "n:S", "KEYS_ONLY").json())
        .ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CreateGlobalTable | {} | version 2017.11.29 is not supported
          StartBulkPutItems | {} | does not support StartBulkPutItems
          EnableKinesisStreamingDestination | {} | does not support EnableKinesisStreamingDestination
          GetItem | {'TableName':'arn:aws:dynamodb:local:000000000000:chair/things','Key':KEY} | chair/things' at 'tableName' failed to satisfy constraint: Invalid resource type
          TransactGetItems | {'TransactItems':[{'Get':{'TableName':FOREIGN,'Key':KEY}}]} | at 'transactItems.1.member.get.tableName' failed to satisfy constraint: Invalid AWS region
          Scan | {'TableName':FOREIGN} | Invalid AWS region
          BatchGetItem | {'RequestItems':{FOREIGN:{'Keys':[KEY]}}} | Invalid AWS region
          BatchGetItem | {'RequestItems':{'missing':{'Keys':[KEY,KEY]}}} | contains duplicates
          BatchWriteItem | {'RequestItems':{'missing':[{'DeleteRequest':{'Key':KEY}},{'DeleteRequest':{'Key':KEY}}]}} | contains duplicates
          Query | {'TableName':'things','IndexName':'local','Select':'ALL_ATTRIBUTES','KeyConditionExpression':'p = :v','FilterExpression':'v = :v','ExpressionAttributeValues':{':v':{'S':'a'}}} | does not project one or more filter attributes
          ExecuteStatement | {'Statement':'DROP TABLE things'} | Unsupported operation: DropTable
          ExecuteStatement | {'Statement':'INSERT INTO things VALUE {`p`: `a`, `s`: `a`, `v`: maybe}'} | Unsupported data type: maybe under key
          AnyScaleFrontendService.TagResource | {'ResourceARN':'arn:aws:application-autoscaling:local:000000000000:scalable-target/a','Tags':{'aws:floor':''}} | not allowed to mutate system tags
          """)
  void isRejected(String operation, String request, String message) {
    String body =
        request
            .replace("KEY", "{'p':{'S':'a'}}")
            .replace("FOREIGN", "'arn:aws:dynamodb:eu-west-1:000000000000:table/things'")
            .replace("`", "\\u0027");
    assertThat(node.root().call(operation, body).body()).contains(message);
  }
}

package dev.evenkeel.frontend.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableHintTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GetItem            | {"TableName":"orders","Key":{}}
          PutItem            | {"Item": {"TableName": {"S": "x"}, "v": {"S": "PAD"}}, "TableName" : "orders"}
          Query              | {"ExpressionAttributeNames":{"#a":"TableName","#b":"x"},"TableName":"orders"}
          TransactWriteItems | {"TransactItems":[{"Put":{"TableName":"orders","Item":{"v":{"S":"PAD"}}}}]}
          BatchWriteItem     | {"RequestItems": { "orders": []}}
          ExecuteStatement   | {"Statement":"select * from orders where pk = ?"}
          ExecuteTransaction | {"TransactStatements":[{"Statement":"INSERT INTO\\n  \\"orders\\" VALUE {}"}]}
          """)
  void findsTheTable(String operation, String body) {
    assertThat(TableHint.hash(operation, body.replace("PAD", "v".repeat(100_000)).getBytes(UTF_8)))
        .isEqualTo("orders".hashCode());
  }

  @Test
  void bodyThatEndsBeforeTheNameHasNoTable() {
    String start = "{\"TableName\": \"";
    for (int length = 0; length <= start.length(); length++) {
      assertThat(TableHint.hash("GetItem", start.substring(0, length).getBytes(UTF_8))).isZero();
    }
  }
}

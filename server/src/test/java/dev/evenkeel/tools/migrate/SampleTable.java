package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// A table with a binary partition key and a numeric sort key, as an application uses it. Requests
/// have single quotes in place of double quotes.
public record SampleTable(DynamoClient client, String name) {
  /// @param more further members of the request, each preceded by a comma
  public SampleTable create(String more) throws ClientException, InterruptedException {
    copy()
        .callRaw(
            "CreateTable",
            NewTable.of(name, "p:B s:N").global("inverse", "s:N", "KEYS_ONLY").with(more).bytes());
    while (!describe().contains("\"TableStatus\":\"ACTIVE\"")) {
      Thread.sleep(10);
    }
    return this;
  }

  public static String stream(String view) {
    return "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'" + view + "'}";
  }

  public String describe() throws ClientException, InterruptedException {
    return call("DescribeTable", "") + call("DescribeTimeToLive", "");
  }

  public void enableTtl() throws ClientException, InterruptedException {
    call("UpdateTimeToLive", "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}");
  }

  public void put(int number, String attributes) throws ClientException, InterruptedException {
    call("PutItem", "'Item':{" + key(number) + "," + attributes + "}");
  }

  /// Writes the items `[from, to)` with attributes of all types.
  public void fill(int from, int to, long version) throws ClientException, InterruptedException {
    for (int number = from; number < to; number++) {
      put(
          number,
          """
          'v':{'N':'%d'},'n':{'N':'1.0000000000000000000000000000000000001'},'e':{'S':''},
          'm':{'M':{'é\\\\':{'L':[{'NULL':true},{'BOOL':false},{'S':'}]\\u0000😀'}]},'b':{'B':'/wA='}}},
          'ss':{'SS':['b','a']},'ns':{'NS':['10','-2.50']},'bs':{'BS':['AQ==','AA==']}
          """
              .formatted(version));
    }
  }

  public void delete(int number) throws ClientException, InterruptedException {
    call("DeleteItem", "'Key':{" + key(number) + "}");
  }

  private static String key(int number) {
    byte[] partition = {(byte) number, (byte) 0xff};
    return "'p':{'B':'%s'},'s':{'N':'%d.50'}"
        .formatted(Base64.getEncoder().encodeToString(partition), number);
  }

  /// Reads all items without the code under test.
  public Set<AttributeValue> items() throws ClientException, InterruptedException {
    Set<AttributeValue> items = new HashSet<>();
    Map<String, AttributeValue> request =
        new HashMap<>(object("TableName", name, "ConsistentRead", true).values());
    while (true) {
      Map<String, AttributeValue> page = copy().call("Scan", request);
      for (AttributeValue item : Responses.elements(page.get("Items"))) {
        items.add(Responses.item(item));
      }
      if (!(page.get("LastEvaluatedKey") instanceof AttributeValue.M last)) {
        return items;
      }
      request.put("ExclusiveStartKey", last);
    }
  }

  public String call(String operation, String members)
      throws ClientException, InterruptedException {
    String request = "{'TableName':'" + name + (members.isEmpty() ? "'" : "',") + members + "}";
    return new String(copy().callRaw(operation, Json.bytes(request)), UTF_8);
  }

  private DynamoClient copy() {
    return client.withRetryTimeout(Duration.ofMinutes(1));
  }
}

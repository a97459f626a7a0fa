package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The advice from recorded requests, the roles of templates, and the least policy.
@Tag("extended")
class AdviceTest {
  private static final String TEMPLATE =
      """
      Resources:
        Bucket: { Type: AWS::S3::Bucket }
        Things:
          Type: AWS::DynamoDB::Table
          Properties:
            TableName: things
            BillingMode: PAY_PER_REQUEST
            AttributeDefinitions:
              [{ AttributeName: p, AttributeType: S }, { AttributeName: v, AttributeType: S }]
            KeySchema: [{ AttributeName: p, KeyType: HASH }]
            GlobalSecondaryIndexes:
              - IndexName: values
                KeySchema: [{ AttributeName: v, KeyType: HASH }]
                Projection: { ProjectionType: ALL }
            TimeToLiveSpecification: { AttributeName: t, Enabled: true }
            StreamSpecification: { StreamViewType: KEYS_ONLY }
        Writer:
          Type: AWS::Serverless::Function
          Properties:
            Policies: [AWSXrayWriteOnlyAccess, DynamoDBWritePolicy: { TableName: !Ref Things }]
        Connected:
          Type: AWS::Serverless::Function
          Connectors:
            ToThings: { Properties: { Destination: { Id: Things }, Permissions: [Write] } }
        Reader:
          Type: AWS::Lambda::Function
          Properties: { Role: !GetAtt Role.Arn }
        Role: { Type: AWS::IAM::Role }
        Policy:
          Type: AWS::IAM::Policy
          Properties:
            Roles: [!Ref Role]
            PolicyDocument:
              Statement:
                - Effect: Allow
                  Action: [dynamodb:GetItem, dynamodb:Query, s3:GetObject]
                  Resource: [!GetAtt Things.Arn, !GetAtt Bucket.Arn]
      """;
  private static final String SERVICE =
      """
      service: shop
      provider:
        iam:
          role:
            statements:
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: arn:aws:dynamodb:us-east-1:123456789012:table/things
      functions:
        show: { handler: show }
      """;
  private static final String BY_INDEX =
      "'IndexName':'values','KeyConditionExpression':'v = :v','ExpressionAttributeValues':{':v':{'S':'x'}}";

  @TempDir private static Path directory;
  private static KeyedNode node;
  private static AccessClient client;
  private static HttpServer function;
  private static final AtomicInteger CALLS = new AtomicInteger();

  @BeforeAll
  static void start(@TempDir Path init) throws Exception {
    function = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    function.createContext(
        "/",
        exchange -> {
          CALLS.incrementAndGet();
          exchange.sendResponseHeaders(500, -1);
          exchange.close();
        });
    function.start();
    Files.writeString(init.resolve("template.yaml"), TEMPLATE);
    Files.writeString(init.resolve("serverless.yml"), SERVICE);
    node =
        new KeyedNode(
            directory,
            "in-memory=true",
            "init=" + init,
            "functions=f=http://127.0.0.1:" + function.getAddress().getPort());
    client = node.root();
  }

  @AfterAll
  static void stop() {
    node.close();
    function.stop(0);
  }

  @BeforeEach
  void reset() {
    admin("Reset", "{}").ok();
    admin("ReportOutcome", "{}").ok();
  }

  private static AccessClient.Result admin(String operation, String json) {
    return client.call("EvenkeelAdmin_1." + operation, json);
  }

  private static String call(String operation, String members) {
    return client.call(operation, "{'TableName':'things'," + members + "}").code();
  }

  private static String put(String key, String attributes) {
    return call("PutItem", "'Item':{'p':{'S':'" + key + "'}," + attributes + "}");
  }

  /// Ends the test, and runs a command on its record.
  private static KeyedNode.Printed onRecord(String command) throws IOException {
    String record =
        Responses.text(
            TestServerFixture.members(admin("ReportOutcome", "{'Test':'my test'}")).get("record"));
    Path file = Files.writeString(directory.resolve("record"), record + "\n");
    return node.run(client, (command + " " + file).split(" "));
  }

  private static List<String> findings() throws IOException {
    return onRecord("advice").text().lines().filter(line -> line.matches("[a-z-]+:\\w+")).toList();
  }

  @Test
  void findsTimeToLiveThatNeverExpires() throws IOException {
    long millis = System.currentTimeMillis();
    List.of(millis / 1_000, 253_402_300_799L, 9_999_999_999_999L)
        .forEach(time -> put("a", "'t':{'N':'" + time + "'}"));
    assertThat(findings()).isEmpty();
    put("a", "'t':{'N':'" + millis + "'}");
    call(
        "UpdateItem",
        "'Key':{'p':{'S':'a'}},'UpdateExpression':'SET t = :t','ExpressionAttributeValues':{':t':{'S':'2030-01-01'}}");
    assertThat(findings()).containsExactly("ttl-as-string:things", "ttl-in-milliseconds:things");
  }

  @Test
  void findsALostUpdateButNotAnAddition() throws IOException {
    put("a", "'n':{'N':'0'}");
    client.read("things");
    call(
        "UpdateItem",
        "'Key':{'p':{'S':'a'}},'UpdateExpression':'ADD n :n','ExpressionAttributeValues':{':n':{'N':'1'}}");
    assertThat(findings()).isEmpty();
    for (String accepted : List.of("ignored-page", "lost-update:things")) {
      client.read("things");
      put("a", "'n':{'N':'" + accepted.length() + "'}");
      KeyedNode.Printed advice = onRecord("advice --fail --accept " + accepted);
      assertThat(advice.status()).isEqualTo(accepted.equals("ignored-page") ? 1 : 0);
      assertThat(advice.text()).contains("0.5 RCU", "1.0 WCU  my test");
    }
    assertThat(node.run(client, "advice").text())
        .containsSubsequence(
            "lost-update:things", "my test, and 1 more", "PutItem", "Add a condition");
    assertThat(node.run(client, "advice", "--accept", "lost").text())
        .contains("Unknown finding 'lost'");
  }

  @Test
  void findsAPageThatEndsEarlyAndIsNotFollowed() throws IOException {
    List.of("a", "b", "c").forEach(key -> put(key, "'n':{'N':'1'}"));
    String filtered = "'Limit':2,'FilterExpression':'attribute_exists(absent)'";
    call("Scan", filtered);
    call("Scan", filtered + ",'ExclusiveStartKey':{'p':{'S':'a'}}");
    call("Scan", "'Limit':2");
    assertThat(findings()).isEmpty();
    call("Scan", filtered);
    assertThat(findings()).containsExactly("ignored-page:things");
  }

  @Test
  void findsATriggerThatKeepsFailing() throws IOException {
    String stream = client.call("DescribeTable", "{'TableName':'things'}").get("LatestStreamArn");
    client
        .lambda(
            "POST",
            "/2015-03-31/event-source-mappings",
            "{'FunctionName':'f','StartingPosition':'LATEST','EventSourceArn':'" + stream + "'}")
        .get("UUID");
    put("a", "'n':{'N':'1'}");
    Await.until("the third call", () -> CALLS.get() >= 3);
    assertThat(findings()).containsExactly("failing-trigger:f");
  }

  @Test
  void findsAnIndexThatNoRoleAllows() throws IOException {
    assertThat(call("Query", BY_INDEX)).isEqualTo("OK");
    assertThat(findings()).containsExactly("index-not-allowed:things");
  }

  @ParameterizedTest
  @CsvSource({
    "Writer, false, true",
    "Connected, false, true",
    "Reader, true, false",
    "show, true, false"
  })
  void requestsRunUnderAFunctionsRole(String name, boolean mayRead, boolean mayWrite) {
    admin("UseRole", "{'Function':'" + name + "'}").ok();
    assertThat(client.read("things")).isEqualTo(mayRead ? "OK" : "AccessDeniedException");
    assertThat(put("a", "'n':{'N':'1'}")).isEqualTo(mayWrite ? "OK" : "AccessDeniedException");
    assertThat(call("Query", BY_INDEX)).isEqualTo("AccessDeniedException");
    assertThat(admin("UseRole", "{'Function':'Raeder'}").body())
        .contains("no function 'Raeder'", "Reader");
    admin("UseRole", "{}").ok();
    assertThat(call("Query", BY_INDEX)).isEqualTo("OK");
  }

  @Test
  void leastPolicyAllowsExactlyTheRequestsOfAFunction() throws IOException {
    put("a", "'n':{'N':'1'}");
    admin("UseRole", "{'Function':'Reader'}").ok();
    client.read("things");
    call("Query", BY_INDEX);
    String policy = onRecord("policy generate --function Reader").text();
    client.iam("CreateUser", "UserName", "least").ok();
    client
        .iam("PutUserPolicy", "UserName", "least", "PolicyName", "least", "PolicyDocument", policy)
        .ok();
    AccessClient user = client.as(client.iam("CreateAccessKey", "UserName", "least"));
    assertThat(user.read("things")).isEqualTo("OK");
    user.call("Query", "{'TableName':'things'," + BY_INDEX + "}").ok();
    assertThat(policy).doesNotContain("PutItem", "dynamodb:*\"");
    assertThat(node.run(client, "policy", "generate").text()).contains("PutItem");
  }
}

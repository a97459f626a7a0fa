package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/// Sends requests that the AWS SDK has signed. JSON may use `'` in place of `"`.
///
/// @param id empty to send unsigned requests
/// @param token the session token, or empty
/// @param region the region to sign for
public record AccessClient(URI endpoint, String id, String secret, String token, String region) {
  public static final String IAM = "arn:aws:iam::000000000000:";
  public static final String TABLE = "arn:aws:dynamodb:local:000000000000:table/";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern ERROR =
      Pattern.compile("(?:<Code>|\"__type\":\"(?:[^\"#]*#)?)(\\w+)");

  public AccessClient(URI endpoint, String id, String secret, String token) {
    this(endpoint, id, secret, token, "local");
  }

  /// A response.
  public record Result(int status, String body) {
    /// Returns the error's name, or `OK`.
    public String code() {
      Matcher error = ERROR.matcher(body);
      return status == 200 ? "OK" : error.find() ? error.group(1) : "HTTP " + status;
    }

    public Result ok() {
      assertThat(status).as(body).isEqualTo(200);
      return this;
    }

    /// Returns every XML element or JSON string with this name.
    public List<String> all(String name) {
      return Pattern.compile("(?:<%s>|\"%s\":\")([^<\"]*)".formatted(name, name))
          .matcher(body)
          .results()
          .map(each -> each.group(1))
          .toList();
    }

    public String get(String name) {
      assertThat(all(name)).as("%s in %s", name, body).isNotEmpty();
      return all(name).getFirst();
    }
  }

  public static String policy(String... statements) {
    return Json.quoted(
        "{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}");
  }

  public static String allow(String action, String resource) {
    return "{'Effect':'Allow','Action':'%s','Resource':'%s'}".formatted(action, resource);
  }

  public AccessClient as(String otherId, String otherSecret) {
    return new AccessClient(endpoint, otherId, otherSecret, "", region);
  }

  public AccessClient at(URI other) {
    return new AccessClient(other, id, secret, token, region);
  }

  public AccessClient in(String other) {
    return new AccessClient(endpoint, id, secret, token, other);
  }

  /// Returns a client with the credentials in an IAM or STS response.
  public AccessClient as(Result issued) {
    return new AccessClient(
        endpoint,
        issued.ok().get("AccessKeyId"),
        issued.get("SecretAccessKey"),
        String.join("", issued.all("SessionToken")),
        region);
  }

  /// Creates a user with an inline policy and an access key.
  public AccessClient newUser(String name, String... statements) {
    iam("CreateUser", "UserName", name).ok();
    if (statements.length > 0) {
      iam(
              "PutUserPolicy",
              "UserName",
              name,
              "PolicyName",
              "inline",
              "PolicyDocument",
              policy(statements))
          .ok();
    }
    return as(iam("CreateAccessKey", "UserName", name));
  }

  /// Creates a table with the string key `p`.
  ///
  /// @param more JSON members, each preceded by a comma
  public Result createTable(String name, String more) {
    return call("CreateTable", NewTable.of(name, "p:S").with(more).json());
  }

  public void awaitActive(String table) {
    Await.until(
        table + " is active",
        () ->
            call("DescribeTable", "{'TableName':'" + table + "'}")
                .get("TableStatus")
                .equals("ACTIVE"));
  }

  /// Returns the outcome of reading an item from such a table.
  public String read(String table) {
    return call("GetItem", "{'TableName':'%s','Key':{'p':{'S':'a'}}}".formatted(table)).code();
  }

  /// @param target an operation of DynamoDB, or a whole `X-Amz-Target`
  public Result call(String target, String json) {
    return send(
        target.startsWith("AnyScale")
            ? "application-autoscaling"
            : target.startsWith("Trent") ? "kms" : "dynamodb",
        Map.of(
            "Content-Type",
            "application/x-amz-json-1.0",
            "X-Amz-Target",
            target.contains(".") ? target : "DynamoDB_20120810." + target),
        Json.quoted(json).replace('`', '\''));
  }

  /// Calls IAM or STS.
  public Result iam(String action, String... namesAndValues) {
    return send(
        action.matches("Assume.*|GetCallerIdentity") ? "sts" : "iam",
        Map.of("Content-Type", "application/x-www-form-urlencoded; charset=utf-8"),
        form(action, namesAndValues));
  }

  public static String form(String action, String... namesAndValues) {
    StringBuilder form = new StringBuilder("Action=" + action);
    for (int i = 0; i < namesAndValues.length; i += 2) {
      form.append('&')
          .append(namesAndValues[i])
          .append('=')
          .append(URLEncoder.encode(namesAndValues[i + 1], UTF_8));
    }
    return form.toString();
  }

  /// Calls Lambda's REST API.
  public Result lambda(String method, String path, String json) {
    return send("lambda", method, path, Map.of(), Json.quoted(json));
  }

  private Result send(String service, Map<String, String> headers, String body) {
    return send(service, "POST", "/", headers, body);
  }

  private Result send(
      String service, String method, String path, Map<String, String> headers, String body) {
    SdkHttpRequest.Builder unsigned =
        SdkHttpRequest.builder()
            .uri(endpoint.resolve(path))
            .method(SdkHttpMethod.fromValue(method));
    headers.forEach(unsigned::putHeader);
    SdkHttpRequest signed =
        id.isEmpty()
            ? unsigned.build()
            : AwsV4HttpSigner.create()
                .sign(request ->
                    request
                        .identity(
                            token.isEmpty()
                                ? AwsCredentialsIdentity.create(id, secret)
                                : AwsSessionCredentialsIdentity.create(id, secret, token))
                        .request(unsigned.build())
                        .payload(() -> new ByteArrayInputStream(body.getBytes(UTF_8)))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(
                            AwsV4HttpSigner.REGION_NAME,
                            service.matches("iam|sts") && region.equals("local")
                                ? "us-east-1"
                                : region))
                .request();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint.resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    signed.forEachHeader((name, values) -> {
      if (!name.equalsIgnoreCase("Host")) {
        request.header(name, values.getFirst());
      }
    });
    HttpResponse<String> response = exchange(request);
    return new Result(response.statusCode(), response.body());
  }

  /// Sends an unsigned JSON request.
  ///
  /// @param headers more names and values
  public static HttpResponse<String> post(
      String url, String target, String json, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", target)
            .POST(HttpRequest.BodyPublishers.ofString(Json.quoted(json)));
    return exchange(headers.length == 0 ? request : request.headers(headers));
  }

  /// Sends an unsigned request.
  public HttpResponse<String> http(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint.resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    return exchange(headers.length == 0 ? request : request.headers(headers));
  }

  private static HttpResponse<String> exchange(HttpRequest.Builder request) {
    try {
      return HTTP.send(
          request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}

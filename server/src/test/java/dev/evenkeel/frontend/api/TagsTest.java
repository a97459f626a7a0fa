package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TagsTest {
  private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/abc";

  private final TestTables tables = new TestTables();

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  private String tags(String token) {
    return tables.call("ListTagsOfResource", "{\"ResourceArn\":\"" + ARN + "\"" + token + "}");
  }

  /// Builds a TagResource request for the tags `k<from>` to `k<to - 1>`.
  private static String tagging(int from, int to) {
    StringBuilder json = new StringBuilder("{\"ResourceArn\":\"" + ARN + "\",\"Tags\":[");
    for (int i = from; i < to; i++) {
      json.append(i == from ? "" : ",")
          .append("{\"Key\":\"k")
          .append(i)
          .append("\",\"Value\":\"v\"}");
    }
    return json.append("]}").toString();
  }

  @Test
  void tagsAreAddedReplacedListedAndRemoved() {
    tables.create("abc");
    String tagged =
        tables.call(
            "TagResource",
            "{\"ResourceArn\":\""
                + ARN
                + "\",\"Tags\":[{\"Key\":\"b\",\"Value\":\"1\"},{\"Key\":\"a\",\"Value\":\"\"}]}");
    assertThat(tagged).isEmpty();
    tables.call(
        "TagResource",
        "{\"ResourceArn\":\"" + ARN + "\",\"Tags\":[{\"Key\":\"b\",\"Value\":\"2\"}]}");
    assertThat(tags(""))
        .isEqualTo("{\"Tags\":[{\"Key\":\"a\",\"Value\":\"\"},{\"Key\":\"b\",\"Value\":\"2\"}]}");
    assertThat(
            tables.call(
                "UntagResource", "{\"ResourceArn\":\"" + ARN + "\",\"TagKeys\":[\"a\",\"x\"]}"))
        .isEmpty();
    assertThat(tags("")).isEqualTo("{\"Tags\":[{\"Key\":\"b\",\"Value\":\"2\"}]}");
  }

  @Test
  void allTagsAreListedAtOnce() {
    tables.create("abc");
    tables.call("TagResource", tagging(10, 60));
    assertThat(tags(""))
        .contains("\"Key\":\"k10\"")
        .endsWith("{\"Key\":\"k59\",\"Value\":\"v\"}]}");
    assertThat(tags(",\"NextToken\":\"k58\""))
        .isEqualTo("{\"Tags\":[{\"Key\":\"k59\",\"Value\":\"v\"}]}");
  }

  @Test
  void limitsTableToFiftyTags() {
    String limit =
        "ValidationException: Number of Tags exceed the current limit for the provided ResourceArn";
    tables.create("abc");
    assertThat(tables.rejection("TagResource", tagging(10, 61))).isEqualTo(limit);
    assertThat(tags("")).isEqualTo("{\"Tags\":[]}");
    assertThat(tables.call("TagResource", tagging(10, 60))).isEmpty();
    assertThat(tables.rejection("TagResource", tagging(60, 61))).isEqualTo(limit);
    assertThat(tables.call("TagResource", tagging(10, 11))).isEmpty();
    String keys = "\"k\"" + ",\"k\"".repeat(50);
    assertThat(tables.rejection("UntagResource", untagging(keys))).isEqualTo(limit);
  }

  private static String untagging(String keys) {
    return "{\"ResourceArn\":\"" + ARN + "\",\"TagKeys\":[" + keys + "]}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"Key":"aws:x","Value":""}                          | Tag Key cannot be prefixed with aws:, Key: aws:x
          {"Key":"a","Value":"1"},{"Key":"a","Value":"2"}     | Duplicate Tag Keys provided as input: Duplicate Tag Key found a
          {"Key":"a","Value":"100%"}                          | The Tag Value provided is invalid, Value: 100%
          {"Key":"a","Value":"a,b"}                           | The Tag Value provided is invalid, Value: a,b
          {"Key":"a","Value":"<a>"}                           | The Tag Value provided is invalid, Value: <a>
          {"Key":"a"}                                         | The Tag Value provided is invalid, Value: null
          {"Key":"a#","Value":""}                             | The Tag Key provided is invalid, Key: a#
          {"Value":""}                                        | The Tag Key provided is invalid, Key: null
          {"Key":"","Value":""}                               | The Tag Key provided is invalid, Key:
          """)
  void validatesTagsOnCreateAndTag(String list, String problem) {
    String rejection = "ValidationException: " + problem;
    assertThat(
            tables.rejection(
                "CreateTable", NewTable.of("abd", "pk:S").with("'Tags':[" + list + "]").json()))
        .isEqualToIgnoringWhitespace(rejection);
    assertThat(tables.catalogue.tables()).isEmpty();
    tables.create("abc");
    assertThat(
            tables.rejection(
                "TagResource", "{\"ResourceArn\":\"" + ARN + "\",\"Tags\":[" + list + "]}"))
        .isEqualToIgnoringWhitespace(rejection);
    assertThat(tags("")).isEqualTo("{\"Tags\":[]}");
  }

  @Test
  void allowsLettersDigitsWhitespaceAndSomePunctuation() {
    tables.create("abc");
    String tag = "{\"Key\":\"Größe 1\",\"Value\":\"+-=._:/@ 日本\"}";
    tables.call("TagResource", "{\"ResourceArn\":\"" + ARN + "\",\"Tags\":[" + tag + "]}");
    assertThat(tags("")).isEqualTo("{\"Tags\":[" + tag + "]}");
  }

  @Test
  void limitsKeyAndValueLength() {
    tables.create("abc");
    for (int more : new int[] {0, 1}) {
      String key = "k".repeat(128 + more);
      String value = "v".repeat(256 + more);
      String tagging =
          "{\"ResourceArn\":\"" + ARN + "\",\"Tags\":[{\"Key\":\"%s\",\"Value\":\"%s\"}]}";
      if (more == 0) {
        assertThat(tables.call("TagResource", tagging.formatted(key, value))).isEmpty();
        assertThat(tables.call("UntagResource", untagging("\"" + key + "\""))).isEmpty();
      } else {
        assertThat(tables.rejection("TagResource", tagging.formatted(key, "v")))
            .isEqualTo("ValidationException: The Tag Key provided is invalid, Key: " + key);
        assertThat(tables.rejection("TagResource", tagging.formatted("k", value)))
            .isEqualTo("ValidationException: The Tag Value provided is invalid, Value: " + value);
        assertThat(tables.rejection("UntagResource", untagging("\"" + key + "\"")))
            .isEqualTo("ValidationException: The Tag Key provided is invalid, Key: " + key);
      }
    }
  }

  @Test
  void rejectsEmptyRequest() {
    tables.create("abc");
    assertThat(tables.rejection("TagResource", tagging(0, 0)))
        .isEqualTo("ValidationException: Atleast one Tag needs to be provided as Input.");
    assertThat(tables.rejection("UntagResource", untagging("")))
        .isEqualTo("ValidationException: Atleast one Tag Key needs to be provided as Input.");
  }

  @Test
  void reportsMissingTable() {
    assertThat(tables.rejection("ListTagsOfResource", "{\"ResourceArn\":\"" + ARN + "\"}"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: ResourceArn: "
                + ARN
                + " not found");
  }

  /// The checks run in this order: ARN syntax, non-empty tag list, tag validity, table existence.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          abc                                                     | One or more parameter values were invalid: ARNs must start with 'arn:': abc
          arn:aws:dynamodb:local:000000000000                     | One or more parameter values were invalid: Invalid resource Arn: arn:aws:dynamodb:local:000000000000
          arn:aws:dynamodb:eu-west-3:000000000000:table/abc       | One or more parameter values were invalid: Invalid resource Arn: arn:aws:dynamodb:eu-west-3:000000000000:table/abc
          arn:aws:s3:local:000000000000:table/abc                 | One or more parameter values were invalid: Invalid resource Arn: arn:aws:s3:local:000000000000:table/abc
          arn:aws:dynamodb:local:123456789012:table/abc           | This action is only supported by accounts that match the resource owner’s account.
          arn:aws:dynamodb:local:000000000000:table/abc/index/byS | One or more parameter values were invalid: Invalid resource arn provided, only table or stream is accepted. Provided resource arn: arn:aws:dynamodb:local:000000000000:table/abc/index/byS
          arn:aws:dynamodb:local:000000000000:table/ab            | One or more parameter values were invalid: Provided Arn is not a DynamoDB resource arn: arn:aws:dynamodb:local:000000000000:table/ab
          """)
  void validatesArnBeforeTags(String arn, String problem) {
    String resource = "{\"ResourceArn\":\"" + arn + "\"";
    for (String request : List.of("TagResource ,\"Tags\":[]", "UntagResource ,\"TagKeys\":[]")) {
      int space = request.indexOf(' ');
      assertThat(
              tables.rejection(
                  request.substring(0, space), resource + request.substring(space + 1) + "}"))
          .isEqualTo("ValidationException: " + problem);
    }
    assertThat(tables.rejection("ListTagsOfResource", resource + "}"))
        .isEqualTo("ValidationException: " + problem);
    assertThat(tables.rejection("TagResource", tagging(0, 0))).contains("Atleast one Tag");
    assertThat(tables.rejection("TagResource", tagging(0, 1))).startsWith("ResourceNotFound");
  }

  @Test
  void reservedPrefixIgnoresCase() {
    tables.create("abc");
    assertThat(tables.rejection("TagResource", tagging(0, 1).replace("k0", "AWS:foo")))
        .isEqualTo("ValidationException: Tag Key cannot be prefixed with aws:, Key: AWS:foo");
  }

  @Test
  void rejectsRemovingAReservedKey() {
    tables.create("reserved");
    assertThat(
            tables.rejection(
                "UntagResource",
                "{\"ResourceArn\":\"arn:aws:dynamodb:local:000000000000:table/reserved\",\"TagKeys\":[\"aws:foo\"]}"))
        .endsWith("Tag Key cannot be prefixed with aws:, Key: aws:foo");
  }
}

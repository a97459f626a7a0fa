package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ApiException.Kind;
import dev.evenkeel.platform.environment.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureV4Test {
  private static final String ID = "AKIDEXAMPLE";
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
  private static final String TIMESTAMP = "20150830T123600Z";
  private static final Instant SIGNED_AT = Instant.parse("2015-08-30T12:36:00Z");
  private static final String REGION = "us-east-1";

  private Instant now = SIGNED_AT;
  private final SignatureV4 verifier = verifier("dynamodb");

  /// Uses the example from "Deriving the signing key" in the AWS documentation.
  @Test
  void signingKeyMatchesAwsDocumentation() {
    byte[] key = SigningKeys.derive(SECRET, "20150830", new Scope(REGION, "iam")).getEncoded();
    assertThat(HexFormat.of().formatHex(key))
        .isEqualTo("c4afb1cc5771d871763a393e44b703571b55cc28424d1a5e86da6ed3c154a4b9");
  }

  /// The cases come from AWS's Signature Version 4 test suite.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET||5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
        "POST||5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b",
        "GET|Param2=value2&Param1=value1|b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500"
      })
  void requestOfThePublishedSuiteIsAccepted(
      String method, @Nullable String query, String signature) {
    SentRequest request =
        new SentRequest(method, "/", query == null ? "" : query)
            .with("Host", "example.amazonaws.com")
            .with("X-Amz-Date", TIMESTAMP)
            .with(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/service/aws4_request,"
                    + " SignedHeaders=host;x-amz-date, Signature="
                    + signature);
    assertThatCode(() -> verifier("service").authenticate(request, request.body()))
        .doesNotThrowAnyException();
  }

  @Test
  void signedRequestIsAccepted() {
    assertAccepted(signed());
    assertAccepted(signed().copy().with("User-Agent", "added by a proxy"));
  }

  @Test
  void presignedRequestIsAccepted() {
    assertAccepted(presigned(60));
  }

  @Test
  void requestWithoutAnyDateIsIncomplete() {
    assertRejected(
        request().without("x-amz-date").with("Authorization", authorization(signed())),
        Kind.INCOMPLETE_SIGNATURE,
        "Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' header. "
            + "Authorization=AWS4-HMAC-SHA256");
  }

  @Test
  void reportsInvalidDate() {
    assertRejected(
        signed().copy().without("x-amz-date").with("X-Amz-Date", "20150830T253600Z"),
        Kind.INCOMPLETE_SIGNATURE,
        "Date must be in ISO-8601 'basic format'. Got '20150830T253600Z'. See"
            + " http://en.wikipedia.org/wiki/ISO_8601");
  }

  @Test
  void repeatedAndPaddedHeadersAreSignedAsOne() {
    assertAccepted(
        request().with("X-My", " a   b ").with("x-my", "c").sign(ID, SECRET, REGION, "dynamodb"));
  }

  @Test
  void signsNonAsciiHeaderBytesAsReceived() {
    String bytes = new String(new byte[] {(byte) 0xC3, (byte) 0xA9}, StandardCharsets.ISO_8859_1);
    assertAccepted(request().with("X-My", bytes).sign(ID, SECRET, REGION, "dynamodb"));
  }

  @Test
  void rejectsAnyChangeToASignedHeader() {
    SentRequest request = signed();
    for (int header = 0; header < request.all().size(); header++) {
      String name = request.all().get(header)[0];
      String value = request.all().get(header)[1];
      for (int at = 0; at < value.length(); at++) {
        SentRequest changed = request.copy();
        changed.all().get(header)[1] = flipped(value, at);
        assertRejected(changed, name + " at " + at);
      }
    }
  }

  @Test
  void rejectsAnyChangeToTheBody() {
    SentRequest request = signed();
    for (int at = 0; at < request.body().length; at++) {
      byte[] changed = request.body().clone();
      changed[at] ^= 1;
      assertRejected(request.copy().body(changed), "body at " + at);
    }
  }

  @Test
  void rejectsAnyChangeToAPresignedQuery() {
    SentRequest request = presigned(60);
    for (int at = 0; at < request.query().length(); at++) {
      assertRejected(request.query(flipped(request.query(), at)), "query at " + at);
    }
  }

  @Test
  void rejectsChangedMethodPathQueryOrHeaders() {
    assertRejected(signed().method("PUT"), "method");
    assertRejected(signed().path("//"), "path");
    assertRejected(signed().path("/%2F"), "path");
    assertRejected(signed().query("a=b"), "query");
    assertRejected(signed().copy().without("Content-Type"), "removed header");
    assertRejected(
        signed().copy().with("X-Amz-Target", "DynamoDB_20120810.DeleteTable"), "second target");
    assertRejected(signed().copy().with("Host", "other"), "second host");
  }

  @Test
  void allowsFifteenMinutesOfClockSkew() {
    now = SIGNED_AT.plusSeconds(900);
    assertAccepted(signed());
    now = SIGNED_AT.minusSeconds(900);
    assertAccepted(signed());
    now = SIGNED_AT.plusSeconds(901);
    assertRejected(
        signed(),
        Kind.INVALID_SIGNATURE,
        "Signature expired: 20150830T123600Z is now earlier than 20150830T123601Z"
            + " (20150830T125101Z - 15 min.)");
    now = SIGNED_AT.minusSeconds(901);
    assertRejected(
        signed(),
        Kind.INVALID_SIGNATURE,
        "Signature not yet current: 20150830T123600Z is still later than 20150830T123559Z"
            + " (20150830T122059Z + 15 min.)");
  }

  @Test
  void presignedRequestIsValidUntilItExpires() {
    now = SIGNED_AT.plusSeconds(7_200);
    assertAccepted(presigned(7_200));
    now = now.plusSeconds(1);
    assertRejected(presigned(7_200), "expired");
    now = SIGNED_AT;
    assertRejected(presigned(604_801), "valid for more than a week");
    assertRejected(presigned(-1), "negative validity");
  }

  @Test
  void reportsWrongCredentialScope() {
    assertRejected(
        request().sign(ID, SECRET, "eu-west-1", "dynamodb"),
        Kind.INVALID_SIGNATURE,
        "Credential should be scoped to a valid region, not 'eu-west-1'. ");
    assertRejected(
        request().sign(ID, SECRET, REGION, "s3"),
        Kind.INVALID_SIGNATURE,
        "Credential should be scoped to correct service: 'dynamodb'. ");
    assertRejected(
        replaced("aws4_request", "aws5_request"),
        Kind.INVALID_SIGNATURE,
        "Credential should be scoped with a valid terminator: 'aws4_request', not 'aws5_request'. ");
    assertRejected(
        replaced("/20150830/", "/20150831/"),
        Kind.INVALID_SIGNATURE,
        "Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from HTTP:"
            + " '20150831' != '20150830', from '20150830T123600Z'.");
  }

  @Test
  void autoScalingRequestsRequireTheirOwnScope() {
    Authenticator both =
        Authenticator.signatureV4(TestCredentials.of(keys()::get), REGION, clock());
    SentRequest scaling =
        request()
            .without("X-Amz-Target")
            .with("X-Amz-Target", "AnyScaleFrontendService.TagResource");
    SentRequest signed = scaling.copy().sign(ID, SECRET, REGION, "application-autoscaling");
    SentRequest forTables = scaling.copy().sign(ID, SECRET, REGION, "dynamodb");
    SentRequest forScaling = request().sign(ID, SECRET, REGION, "application-autoscaling");

    assertThatCode(() -> both.authenticate(signed, signed.body())).doesNotThrowAnyException();
    assertThatCode(() -> both.authenticate(signed(), signed().body())).doesNotThrowAnyException();
    assertThatThrownBy(() -> both.authenticate(forTables, forTables.body()))
        .hasMessageContaining("correct service: 'application-autoscaling'");
    assertThatThrownBy(() -> both.authenticate(forScaling, forScaling.body()))
        .hasMessageContaining("correct service: 'dynamodb'");
  }

  @Test
  void rejectsUnknownKeyAndWrongSecret() {
    assertRejected(
        request().sign("AKIDOTHER", SECRET, REGION, "dynamodb"),
        Kind.UNRECOGNIZED_CLIENT,
        "The security token included in the request is invalid.");
    assertRejected(request().sign(ID, SECRET + "x", REGION, "dynamodb"), "wrong secret");
    assertRejected(request().sign(ID, "", REGION, "dynamodb"), "empty secret");
  }

  @Test
  void reportsMissingOrDuplicateAuthentication() {
    assertRejected(
        request(), Kind.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token");
    assertRejected(
        request().with("Authorization", "Basic YTpi"),
        Kind.MISSING_AUTHENTICATION_TOKEN,
        "Request is missing Authentication Token");
    assertRejected(
        presigned(60).with("Authorization", authorization(signed())),
        Kind.INVALID_SIGNATURE,
        "Found both 'X-Amz-Algorithm' as a query-string param and 'Authorization' as HTTP header.");
    assertRejected(signed().copy().with("Authorization", authorization(signed())), "two headers");
  }

  @Test
  void reportsMissingSignatureParameters() {
    assertRejected(
        request().with("Authorization", "AWS4-HMAC-SHA256 Credential=a"),
        Kind.INCOMPLETE_SIGNATURE,
        "Authorization header requires 'Signature' parameter. Authorization header requires"
            + " 'SignedHeaders' parameter. Authorization=AWS4-HMAC-SHA256");
    assertRejected(
        request().query("X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Date=x&X-Amz-Credential=a"),
        Kind.INCOMPLETE_SIGNATURE,
        "AWS query-string parameters must include 'X-Amz-Signature'. AWS query-string parameters"
            + " must include 'X-Amz-SignedHeaders'. Re-examine the query-string parameters.");
    assertRejected(replaced("AWS4-HMAC-SHA256", "AWS4-HMAC-SHA1"), "algorithm");
    assertRejected(
        replaced("AWS4-HMAC-SHA256 Credential=", "AWS4-HMAC-SHA256 Credential=x/"), "elements");
  }

  @Test
  void hostAndAmzHeadersHaveToBeSigned() {
    assertRejected(signed().copy().with("X-Amz-Security-Token", "t"), "token not signed");
    assertAccepted(
        request().with("X-Amz-Security-Token", "t").sign(ID, SECRET, REGION, "dynamodb"));
    SentRequest withoutTarget =
        request().without("X-Amz-Target").sign(ID, SECRET, REGION, "dynamodb");
    assertRejected(
        withoutTarget.with("X-Amz-Target", "DynamoDB_20120810.DeleteTable"),
        Kind.INVALID_SIGNATURE,
        "'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization.");
    SentRequest withoutHost = request().without("Host").sign(ID, SECRET, REGION, "dynamodb");
    assertRejected(withoutHost.with("Host", "localhost"), "host not signed");
  }

  @Test
  void signedHeadersMustBeSortedAndUnique() {
    assertRejected(replaced("content-type;host;", "host;content-type;"), "order");
    assertRejected(replaced("content-type;host;", "content-type;host;host;"), "twice");
    assertRejected(replaced("content-type;host;", "Content-Type;host;"), "case");
  }

  @Test
  void acceptsDateHeaderInsteadOfAmzDate() {
    SentRequest request = request().without("X-Amz-Date");
    request.with("Date", "Sun, 30 Aug 2015 12:36:00 GMT");
    request.signAt(TIMESTAMP, ID, SECRET, REGION, "dynamodb");
    assertAccepted(request);
  }

  @Test
  void bodyHashHeaderMustMatchTheBody() {
    assertRejected(
        request()
            .with("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD")
            .sign(ID, SECRET, REGION, "dynamodb"),
        "unsigned payload");
  }

  @Test
  void rejectsRepeatedParameters() {
    String signature = presigned(60).query().substring(presigned(60).query().lastIndexOf('&'));
    assertRejected(presigned(60).query(presigned(60).query() + signature), "two signatures");
    assertRejected(replaced("SignedHeaders=", "SignedHeaders=host, SignedHeaders="), "two lists");
  }

  private static String flipped(String text, int at) {
    return text.substring(0, at) + (char) (text.charAt(at) ^ 1) + text.substring(at + 1);
  }

  private static String authorization(SentRequest request) {
    return String.valueOf(request.header("Authorization"));
  }

  /// Returns the signed request with part of its `Authorization` header replaced.
  private static SentRequest replaced(String part, String by) {
    return request().with("Authorization", authorization(signed()).replace(part, by));
  }

  private static SentRequest request() {
    return SentRequest.post(
        "localhost:8000", "DynamoDB_20120810.GetItem", "{\"TableName\":\"t\"}", TIMESTAMP);
  }

  private static SentRequest signed() {
    return request().sign(ID, SECRET, REGION, "dynamodb");
  }

  private static SentRequest presigned(int expiresSeconds) {
    return request().without("X-Amz-Date").presign(ID, SECRET, REGION, TIMESTAMP, expiresSeconds);
  }

  private void assertAccepted(SentRequest request) {
    assertThatCode(() -> verifier.authenticate(request, request.body())).doesNotThrowAnyException();
  }

  private void assertRejected(SentRequest request, String what) {
    assertThatThrownBy(() -> verifier.authenticate(request, request.body()))
        .as(what)
        .isInstanceOf(ApiException.class);
  }

  private void assertRejected(SentRequest request, Kind kind, String message) {
    assertThatThrownBy(() -> verifier.authenticate(request, request.body()))
        .hasMessage(message)
        .extracting(error -> ((ApiException) error).kind())
        .isEqualTo(kind);
  }

  private SignatureV4 verifier(String service) {
    return new SignatureV4(TestCredentials.of(keys()::get), new Scope(REGION, service), clock());
  }

  private static Map<String, AccessKey> keys() {
    return Map.of(ID, new AccessKey(ID, SECRET, Instant.EPOCH));
  }

  private Clock clock() {
    return new Clock() {
      @Override
      public long monotonicNanos() {
        return 0;
      }

      @Override
      public long wallMicros() {
        return now.toEpochMilli() * 1_000;
      }
    };
  }
}

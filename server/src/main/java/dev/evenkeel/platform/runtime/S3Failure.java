package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/// Converts S3 errors into messages with advice for the operator. Messages contain only our own
/// text and S3's error codes, because text from the SDK or the server may include sensitive data.
final class S3Failure {
  private static final String DENIED = "AccessDenied";
  private static final String COLD = "InvalidObjectState";
  private static final String TIMED_OUT = "the request timed out; check the server and the network";

  private S3Failure() {}

  static boolean isDenied(SdkException failure) {
    return hasCode(failure, DENIED);
  }

  private static boolean hasCode(SdkException failure, String code) {
    return failure instanceof AwsServiceException response
        && response.awsErrorDetails() != null
        && code.equals(response.awsErrorDetails().errorCode());
  }

  /// @param object the name of the object that was read, or empty
  static IOException of(S3Bucket bucket, String object, SdkException failure) {
    String place = bucket + (object.isEmpty() ? "" : ", object " + object);
    String reason =
        switch (failure) {
          case AwsServiceException response -> serviceError(bucket, response);
          case ApiCallTimeoutException _ -> TIMED_OUT;
          case AbortedException _ -> "interrupted";
          default -> connectionError(bucket, failure);
        };
    if (failure instanceof AwsServiceException response && isFull(response)) {
      return new StoreFullException(bucket + ": the bucket is full", failure);
    }
    if (failure instanceof SdkClientException
        && String.valueOf(failure.getMessage()).contains("different checksum")) {
      return new DamagedObjectException(place + ": an object does not match its checksum", failure);
    }
    return new IOException(
        (hasCode(failure, DENIED) || hasCode(failure, COLD) ? place : bucket) + ": " + reason,
        failure);
  }

  private static boolean isFull(AwsServiceException response) {
    @Nullable AwsErrorDetails details = response.awsErrorDetails();
    String code = details == null ? "" : String.valueOf(details.errorCode());
    return response.statusCode() == 507 || code.endsWith("QuotaExceeded");
  }

  /// @param code an S3 error code, such as `NoSuchBucket`
  static IOException of(S3Bucket bucket, String code) {
    return new IOException(bucket + ": " + advice(bucket, code, 0, Optional.empty()));
  }

  private static String serviceError(S3Bucket bucket, AwsServiceException response) {
    @Nullable AwsErrorDetails details = response.awsErrorDetails();
    String code = details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
    Optional<String> region =
        details == null || details.sdkHttpResponse() == null
            ? Optional.empty()
            : details.sdkHttpResponse().firstMatchingHeader("x-amz-bucket-region");
    return advice(bucket, code, response.statusCode(), region);
  }

  private static String advice(S3Bucket bucket, String code, int status, Optional<String> region) {
    String profile = "the profile '" + bucket.profile() + "'";
    boolean hasProfile = !bucket.profile().isEmpty();
    String addProfile =
        bucket.source() == null || hasProfile
            ? ""
            : "; for other credentials, add profile=NAME to the source in --restore-sources";
    return switch (code) {
      case "NoSuchBucket" ->
          "the bucket does not exist; "
              + (bucket.source() == null
                  ? "create it, or correct --archive"
                  : "correct --restore-sources");
      case "InvalidAccessKeyId" ->
          "unknown access key; check "
              + (hasProfile ? profile : "AWS_ACCESS_KEY_ID, or the profile")
              + addProfile;
      case "SignatureDoesNotMatch" ->
          "the secret does not match the access key; check "
              + (hasProfile ? profile : "AWS_SECRET_ACCESS_KEY, or the profile")
              + addProfile;
      case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" ->
          "the credentials are no longer valid; refresh them";
      case "RequestTimeTooSkewed" ->
          "the clock skew to the server is too large; correct this machine's clock";
      case DENIED ->
          "access is denied; the credentials need s3:ListBucket for the bucket, and "
              + (bucket.source() == null
                  ? "s3:GetObject, s3:PutObject and s3:DeleteObject"
                  : "s3:GetObject")
              + " for its objects"
              + addProfile;
      case COLD ->
          "the object is in cold storage; retrieve it with 'aws s3api restore-object', copy it to the STANDARD storage class, and remove the lifecycle, tiering or replication rule that moved it";
      case "PermanentRedirect", "TemporaryRedirect", "AuthorizationHeaderMalformed" ->
          wrongRegion(bucket, region);
      default ->
          status == 301 || status == 307 ? wrongRegion(bucket, region) : unexpected(code, status);
    };
  }

  private static String wrongRegion(S3Bucket bucket, Optional<String> region) {
    return "the bucket is in another region; " + setRegion(bucket, region);
  }

  static String setRegion(S3Bucket bucket, Optional<String> region) {
    return bucket.source() == null
        ? "set AWS_REGION" + region.map("="::concat).orElse("")
        : "add ?region=" + region.orElse("NAME") + " to the source in --restore-sources";
  }

  private static String unexpected(String code, int status) {
    return code.isEmpty()
        ? "the server returned HTTP "
            + status
            + " without an error code; check that it is an S3 endpoint"
        : "the server returned " + code;
  }

  private static String connectionError(S3Bucket bucket, SdkException failure) {
    String endpoint = bucket.source() == null ? "--archive-endpoint" : "the endpoint of the source";
    @Nullable Throwable cause = failure;
    while (cause != null) {
      switch (cause) {
        case AssumedRole.Failure role -> {
          return String.valueOf(role.getMessage());
        }
        case ConnectException _ -> {
          return "connection refused; start the server, or correct " + endpoint;
        }
        case UnknownHostException _ -> {
          return "unknown host; check "
              + endpoint
              + (bucket.source() == null ? ", or AWS_REGION" : ", or its region");
        }
        case SocketTimeoutException _ -> {
          return TIMED_OUT;
        }
        case SSLException _ -> {
          return "TLS connection failed; if the server uses a private CA,"
              + " set AWS_CA_BUNDLE to its PEM file";
        }
        default -> cause = cause.getCause();
      }
    }
    return "the connection failed (" + failure.getClass().getSimpleName() + ")";
  }
}

package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/// The credentials of a role, which the SDK gets from STS and renews before they expire.
///
/// The SDK's default chain would hide a failure and continue with another identity, such as the
/// instance's role. Its client for web identities also ignores `AWS_CA_BUNDLE`.
///
/// @param settings what the operator should check after a failure
record AssumedRole(AwsCredentialsProvider source, SdkAutoCloseable client, String settings)
    implements AwsCredentialsProvider, SdkAutoCloseable {
  /// Has a message for the operator.
  static final class Failure extends IOException {
    private static final long serialVersionUID = 1L;

    private Failure(String message) {
      super(message);
    }
  }

  /// Another server does not accept credentials from AWS, so it needs its own STS endpoint.
  static boolean hasWebIdentity(S3Bucket bucket) {
    String endpoint =
        System.getProperty(
            "aws.endpointUrlSts", System.getenv().getOrDefault("AWS_ENDPOINT_URL_STS", ""));
    return !isSet(SdkSystemSetting.AWS_ACCESS_KEY_ID)
        && isSet(SdkSystemSetting.AWS_ROLE_ARN)
        && isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)
        && (bucket.isAws() || !endpoint.isEmpty());
  }

  static boolean isInProfile() throws IOException {
    return !isSet(SdkSystemSetting.AWS_ACCESS_KEY_ID)
        && findProfile(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
            .flatMap(profile -> profile.property(ProfileProperty.ROLE_ARN))
            .isPresent();
  }

  static Optional<Profile> findProfile(String name) throws IOException {
    try {
      return ProfileFile.defaultProfileFile().profile(name);
    } catch (IllegalArgumentException | UncheckedIOException e) {
      throw new IOException("cannot parse the AWS configuration or credentials file", e);
    }
  }

  private static boolean isSet(SdkSystemSetting setting) {
    return !setting.getStringValue().orElse("").isBlank();
  }

  static AssumedRole ofWebIdentity(Region region, SdkHttpClient.Builder<?> http)
      throws IOException {
    try {
      StsClient sts =
          StsClient.builder()
              .region(region)
              .httpClientBuilder(http)
              .credentialsProvider(AnonymousCredentialsProvider.create())
              .build();
      return new AssumedRole(
          StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts).build(),
          sts,
          "AWS_ROLE_ARN, AWS_WEB_IDENTITY_TOKEN_FILE");
    } catch (RuntimeException e) {
      // The SDK reports invalid URLs with several kinds of exception.
      throw new IOException(
          "cannot create an STS client; check that AWS_ENDPOINT_URL_STS is a URL", e);
    }
  }

  static AssumedRole ofProfile() {
    ProfileCredentialsProvider profile = keysOf(null);
    return new AssumedRole(profile, profile, "the profile");
  }

  @Override
  public AwsCredentials resolveCredentials() {
    try {
      return source.resolveCredentials();
    } catch (RuntimeException e) {
      String message =
          "cannot assume the role ("
              + reason(e)
              + "); check "
              + settings
              + ", the STS endpoint and the role's trust policy";
      throw SdkClientException.create(message, new Failure(message));
    }
  }

  /// Omits the exception's message, which may quote the token.
  static String reason(Throwable failure) {
    if (failure instanceof AwsServiceException response && response.awsErrorDetails() != null) {
      return "STS returned "
          + Objects.requireNonNullElse(
              response.awsErrorDetails().errorCode(), "HTTP " + response.statusCode());
    }
    @Nullable Throwable cause = failure.getCause();
    return cause != null ? reason(cause) : failure.getClass().getSimpleName();
  }

  @Override
  public void close() {
    client.close();
  }

  /// A session is renewed by rewriting the credentials file, which the SDK otherwise reads once.
  ///
  /// @param name null for the default profile
  static ProfileCredentialsProvider keysOf(@Nullable String name) {
    return ProfileCredentialsProvider.builder()
        .profileFile(ProfileFileSupplier.defaultSupplier())
        .profileName(name)
        .build();
  }
}

package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.pem.Authorities;
import dev.evenkeel.platform.pem.PemCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/// Configures the S3 client: credentials, region, timeouts and retries.
///
/// Credentials and region are resolved as the AWS CLI does: from environment variables, an
/// [AssumedRole], the profile and, for AWS buckets, the instance or container role. Other servers
/// do not support such roles, so the metadata endpoints are not queried for them.
///
/// A restore source with a profile uses only that profile's credentials, because those of the
/// process belong to the cluster's own archive.
final class S3Connection {
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /// The maximum time without receiving a byte.
  static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(15);

  /// The maximum duration of a call, including retries.
  static final Duration CALL_MAX = Duration.ofMinutes(2);

  private static final int ATTEMPTS_MAX = 3;

  /// The region used for servers that have no regions but require one in signatures.
  private static final Region FALLBACK_REGION = Region.US_EAST_1;

  private static final String BUNDLE = "AWS_CA_BUNDLE";

  private S3Connection() {}

  /// Creates a client. Makes no network calls, except to fetch a role's credentials.
  ///
  /// @throws IOException if configuration is missing; the message says what
  static S3Client open(S3Bucket bucket) throws IOException {
    @Nullable Profile profile = profile(bucket);
    Map<String, String> properties = profile == null ? Map.of() : profile.properties();
    AwsCredentialsProvider credentials =
        profile == null ? credentials(bucket) : credentials(bucket, profile);
    String region =
        bucket.region().isEmpty()
            ? properties.getOrDefault(ProfileProperty.REGION, "")
            : bucket.region();
    S3ClientBuilder builder =
        S3Client.builder()
            .credentialsProvider(credentials)
            .region(region.isEmpty() ? region(bucket) : Region.of(region))
            .httpClientBuilder(http(bucket, properties.getOrDefault("ca_bundle", bundle())))
            // Older servers reject deletions without Content-MD5.
            .addPlugin(LegacyMd5Plugin.create())
            .overrideConfiguration(all ->
                all.apiCallTimeout(CALL_MAX)
                    .defaultProfileName(profile == null ? null : profile.name())
                    .retryStrategy(retries -> retries.maxAttempts(ATTEMPTS_MAX)))
            // Not all servers support bodies in signed chunks.
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
    if (bucket.endpoint() != null) {
      builder.endpointOverride(bucket.endpoint()).forcePathStyle(true);
    }
    return builder.build();
  }

  private static @Nullable Profile profile(S3Bucket bucket) throws IOException {
    return bucket.profile().isEmpty()
        ? null
        : AssumedRole.findProfile(bucket.profile())
            .orElseThrow(() ->
                new IOException(
                    bucket
                        + ": the AWS profile '"
                        + bucket.profile()
                        + "' does not exist; add it to ~/.aws/credentials or AWS_SHARED_CREDENTIALS_FILE on every node and router"));
  }

  private static AwsCredentialsProvider credentials(S3Bucket bucket, Profile profile)
      throws IOException {
    ProfileCredentialsProvider found = AssumedRole.keysOf(profile.name());
    if (profile.property(ProfileProperty.ROLE_ARN).isPresent()) {
      return new AssumedRole(found, found, "the profile");
    }
    try {
      found.resolveCredentials();
      return found;
    } catch (RuntimeException e) {
      // The SDK reports incomplete profiles with several kinds of exception.
      found.close();
      throw new IOException(
          bucket + ": the AWS profile '" + profile.name() + "' has no usable credentials", e);
    }
  }

  private static AwsCredentialsProvider credentials(S3Bucket bucket) throws IOException {
    if (AssumedRole.hasWebIdentity(bucket)) {
      return AssumedRole.ofWebIdentity(region(bucket), http(bucket, bundle()));
    }
    if (AssumedRole.isInProfile()) {
      return AssumedRole.ofProfile();
    }
    AwsCredentialsProvider found =
        bucket.isAws()
            ? DefaultCredentialsProvider.builder()
                .profileFile(ProfileFileSupplier.defaultSupplier())
                .build()
            : AwsCredentialsProviderChain.of(
                SystemPropertyCredentialsProvider.create(),
                EnvironmentVariableCredentialsProvider.create(),
                AssumedRole.keysOf(null));
    try {
      found.resolveCredentials();
      return found;
    } catch (SdkClientException e) {
      throw new IOException(
          bucket
              + ": no credentials found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
              + " AWS_PROFILE",
          e);
    }
  }

  private static Region region(S3Bucket bucket) throws IOException {
    try {
      return bucket.isAws()
          ? new DefaultAwsRegionProviderChain().getRegion()
          : new AwsRegionProviderChain(
                  new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
              .getRegion();
    } catch (SdkClientException e) {
      if (!bucket.region().isEmpty()) {
        return Region.of(bucket.region());
      }
      if (bucket.endpoint() != null) {
        return FALLBACK_REGION;
      }
      throw new IOException(
          bucket
              + ": cannot determine the bucket's region; "
              + S3Failure.setRegion(bucket, Optional.empty()),
          e);
    }
  }

  private static String bundle() {
    return System.getenv().getOrDefault(BUNDLE, "");
  }

  private static Apache5HttpClient.Builder http(S3Bucket bucket, String bundle) throws IOException {
    Apache5HttpClient.Builder http =
        Apache5HttpClient.builder()
            .connectionTimeout(CONNECT_TIMEOUT)
            .socketTimeout(SOCKET_TIMEOUT);
    if (bucket.isLocal()) {
      http.proxyConfiguration(
          ProxyConfiguration.builder()
              .useSystemPropertyValues(false)
              .useEnvironmentVariableValues(false)
              .build());
    }
    TrustManager @Nullable [] trustManagers = trustManagers(bundle);
    return trustManagers == null ? http : http.tlsTrustManagersProvider(() -> trustManagers);
  }

  private static TrustManager @Nullable [] trustManagers(String bundle) throws IOException {
    if (bundle.isEmpty()) {
      return null;
    }
    try {
      return Authorities.trustManagers(PemCertificates.read(Path.of(bundle)));
    } catch (GeneralSecurityException | IOException e) {
      throw new IOException(
          (bundle.equals(bundle()) ? BUNDLE : "ca_bundle") + ": " + e.getMessage(), e);
    }
  }
}

package dev.evenkeel.cluster.catalogue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// An IAM user, role, managed policy or identity provider. It contains no secrets.
///
/// @param name unique within its kind, ignoring case; for a provider, its URL without the scheme
/// @param id random, so it differs when a name is reused
/// @param permissions empty unless the entity is a user or a role
public record IamEntity(
    String path,
    String name,
    String id,
    long createdMillis,
    SortedMap<String, String> tags,
    Permissions permissions,
    Details details) {

  public enum Kind {
    USER("user"),
    ROLE("role"),
    POLICY("policy"),
    PROVIDER("oidc-provider");

    private final String resourceType;

    Kind(String resourceType) {
      this.resourceType = resourceType;
    }

    /// Returns the kind's name in ARNs and system item keys.
    public String resourceType() {
      return resourceType;
    }
  }

  /// A reference to a managed policy, which does not follow a reuse of the policy's name.
  public record PolicyRef(String arn, String id) {}

  /// @param inline policy documents by name
  public record Permissions(
      SortedMap<String, String> inline, List<PolicyRef> attached, @Nullable PolicyRef boundary) {
    public static final Permissions NONE =
        new Permissions(Collections.emptySortedMap(), List.of(), null);
  }

  /// The part of an entity that depends on its kind.
  public sealed interface Details {}

  public record User(List<Key> keys) implements Details {}

  /// An access key of a user.
  ///
  /// @param issuer the ID of the cluster secret from which the key's secret is derived
  public record Key(String id, String issuer, long createdMillis, boolean isActive) {}

  /// @param principalIds the unique IDs of the users and roles that the trust policy names, by ARN
  public record Role(
      String description,
      String trustPolicy,
      Map<String, String> principalIds,
      long sessionSecondsMax)
      implements Details {}

  /// @param versions oldest first
  /// @param lastNumber the highest number that a version has ever had
  public record ManagedPolicy(
      String description, List<Version> versions, long defaultNumber, long lastNumber)
      implements Details {
    public Version defaultVersion() {
      return versions.stream().filter(each -> each.number == defaultNumber).findAny().orElseThrow();
    }
  }

  public record Version(long number, String document, long createdMillis) {}

  /// @param keys a JSON Web Key Set, or empty if the keys are fetched from the provider
  public record Provider(List<String> clientIds, List<String> thumbprints, String keys)
      implements Details {}

  public Kind kind() {
    return switch (details) {
      case User _ -> Kind.USER;
      case Role _ -> Kind.ROLE;
      case ManagedPolicy _ -> Kind.POLICY;
      case Provider _ -> Kind.PROVIDER;
    };
  }

  public User user() {
    return (User) details;
  }

  public Role role() {
    return (Role) details;
  }

  public ManagedPolicy policy() {
    return (ManagedPolicy) details;
  }

  public Provider provider() {
    return (Provider) details;
  }

  public IamEntity with(Details next) {
    return new IamEntity(path, name, id, createdMillis, tags, permissions, next);
  }

  public IamEntity with(Permissions next) {
    return new IamEntity(path, name, id, createdMillis, tags, next, details);
  }

  public IamEntity withTags(SortedMap<String, String> next) {
    return new IamEntity(path, name, id, createdMillis, next, permissions, details);
  }
}

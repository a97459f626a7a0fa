package dev.evenkeel.frontend.policy;

/// A tag of a role session, which overrides the role's tag with the same key. Keys ignore case.
///
/// @param isTransitive whether the sessions that this session creates inherit the tag
public record SessionTag(String key, String value, boolean isTransitive) {
  /// The action that creating a session with tags needs.
  public static final String ACTION = "sts:TagSession";
}

package dev.evenkeel.frontend.iam;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.SessionTag;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads and validates the tags of a new role session.
final class SessionTags {
  /// Keeps the largest token within the limit on a request's headers.
  private static final int BYTES_MAX = 4_096;

  private static final int TAGS_MAX = 50;
  private static final String RESERVED = "aws:";
  private static final String CLAIM = "https://aws.amazon.com/tags";
  private static final String FLAT_TAG_CLAIM = CLAIM + "/principal_tags/";

  private final Map<String, SessionTag> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private SessionTags() {}

  /// Returns the tags of an AssumeRole request, and those that it inherits from the caller.
  static List<SessionTag> ofRequest(Form form, Principal caller) {
    SessionTags all = new SessionTags();
    caller.sessionTags().stream()
        .filter(SessionTag::isTransitive)
        .forEach(tag -> all.tags.put(tag.key(), tag));
    form.tags().forEach(all::add);
    form.tagKeys("TransitiveTagKeys", "").forEach(all::makeTransitive);
    return all.toList();
  }

  /// Returns the tags of a web identity token, which may be nested in one claim or have one claim
  /// each.
  static List<SessionTag> ofClaims(JWTClaimsSet claims) throws ParseException {
    SessionTags all = new SessionTags();
    Map<String, Object> nested =
        Objects.requireNonNullElse(claims.getJSONObjectClaim(CLAIM), Map.of());
    @Nullable Map<String, Object> values = JSONObjectUtils.getJSONObject(nested, "principal_tags");
    if (values != null) {
      values.forEach((key, value) -> all.add(key, text(value)));
    }
    claims
        .getClaims()
        .forEach((name, value) -> {
          if (name.startsWith(FLAT_TAG_CLAIM)) {
            all.add(name.substring(FLAT_TAG_CLAIM.length()), text(value));
          }
        });
    list(nested.get("transitive_tag_keys")).forEach(key -> all.makeTransitive(text(key)));
    list(claims.getClaim(CLAIM + "/transitive_tag_keys"))
        .forEach(key -> all.makeTransitive(text(key)));
    return all.toList();
  }

  private static List<?> list(@Nullable Object claim) {
    return claim == null ? List.of() : claim instanceof List<?> several ? several : List.of(claim);
  }

  private static String text(@Nullable Object claim) {
    List<?> values = list(claim);
    if (values.size() == 1 && values.getFirst() instanceof String text) {
      return text;
    }
    throw ApiException.of(
        ApiException.Kind.INVALID_IDENTITY_TOKEN,
        "Each session tag in the token must be a single string");
  }

  /// Returns the condition keys of the request that creates a session with these tags.
  static Context requestKeys(List<SessionTag> tags) {
    return Context.EMPTY
        .withRequestTags(merge(Map.of(), tags))
        .withAll(
            ConditionKey.Kind.TRANSITIVE_TAG_KEYS,
            tags.stream().filter(SessionTag::isTransitive).map(SessionTag::key).toList());
  }

  /// Returns the values of `aws:PrincipalTag`.
  static Map<String, String> merge(Map<String, String> roleTags, List<SessionTag> tags) {
    Map<String, String> merged = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    merged.putAll(roleTags);
    tags.forEach(tag -> merged.put(tag.key(), tag.value()));
    return merged;
  }

  private void add(String key, String value) {
    SessionTag tag =
        new SessionTag(Form.TAG_KEY.check("Tags", key), Form.TAG_VALUE.check("Tags", value), false);
    if (key.regionMatches(true, 0, RESERVED, 0, RESERVED.length())) {
      throw ApiException.validation(
          "The session tag " + key + " has the reserved prefix " + RESERVED);
    }
    if (tags.put(key, tag) != null) {
      throw ApiException.validation(
          "The session tag " + key + " is repeated, or is inherited from the caller's session");
    }
  }

  private void makeTransitive(String key) {
    @Nullable SessionTag tag = tags.get(key);
    if (tag == null) {
      throw ApiException.validation(
          "The transitive tag key " + key + " is not one of the session's tags");
    }
    tags.put(key, new SessionTag(tag.key(), tag.value(), true));
  }

  private List<SessionTag> toList() {
    int bytes =
        tags.values().stream()
            .mapToInt(tag -> (tag.key() + tag.value()).getBytes(StandardCharsets.UTF_8).length)
            .sum();
    if (tags.size() > TAGS_MAX || bytes > BYTES_MAX) {
      throw ApiException.of(
          ApiException.Kind.PACKED_POLICY_TOO_LARGE,
          "A session can have at most "
              + TAGS_MAX
              + " tags, with a total of "
              + BYTES_MAX
              + " bytes");
    }
    return List.copyOf(tags.values());
  }
}

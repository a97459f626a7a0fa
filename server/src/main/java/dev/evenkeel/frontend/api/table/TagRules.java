package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.schema.TableShapes.Tag;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.policy.ConditionKey;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates tags and resolves the tagged table. AWS checks tags in the service itself instead of
/// through the service model's constraints.
final class TagRules {
  private static final String RESERVED = "aws:";

  /// Letters, digits and whitespace in any script, plus some punctuation.
  private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{N}\\p{Z}\\s+=._:/@-]*");

  private TagRules() {}

  /// Validates a request's tags and returns them by key.
  static SortedMap<String, String> tags(List<Members> requested) {
    SortedMap<String, String> tags = new TreeMap<>();
    for (Members tag : requested) {
      String key = key(tag.get(Tag.KEY));
      if (tags.put(key, value(tag.get(Tag.VALUE))) != null) {
        throw ApiException.validation(
            "Duplicate Tag Keys provided as input: Duplicate Tag Key found " + key);
      }
    }
    checkCount(tags.size());
    return tags;
  }

  /// Returns the condition keys for a request's tags, which are validated only if a policy refers
  /// to them.
  static Needs.Keys conditionKeys(List<Members> requested) {
    return (context, _) ->
        key ->
            key.kind() == ConditionKey.Kind.REQUEST_TAG || key.kind() == ConditionKey.Kind.TAG_KEYS
                ? context.withRequestTags(tags(requested)).values(key)
                : context.values(key);
  }

  /// Validates and returns a tag key.
  static String key(@Nullable String key) {
    if (key == null || key.isEmpty() || !isAllowed(key, Limits.TAG_KEY_CHARS_MAX)) {
      throw ApiException.validation("The Tag Key provided is invalid, Key: " + key);
    }
    if (key.regionMatches(true, 0, RESERVED, 0, RESERVED.length())) {
      throw ApiException.validation("Tag Key cannot be prefixed with aws:, Key: " + key);
    }
    return key;
  }

  private static String value(@Nullable String value) {
    if (value == null || !isAllowed(value, Limits.TAG_VALUE_CHARS_MAX)) {
      throw ApiException.validation("The Tag Value provided is invalid, Value: " + value);
    }
    return value;
  }

  private static boolean isAllowed(String text, int charsMax) {
    return text.length() <= charsMax && ALLOWED.matcher(text).matches();
  }

  /// Checks the number of tags in a request or on a table.
  static void checkCount(int tags) {
    if (tags > Limits.TAGS_MAX) {
      throw ApiException.validation(
          "Number of Tags exceed the current limit for the provided ResourceArn");
    }
  }

  /// Checks the resource of a tag request.
  ///
  /// @throws ApiException a ResourceNotFoundException if it does not exist or is being deleted
  static void checkExists(MetadataStore store, Arns.TableOrStream target, String arn) {
    if (!store.exists(target)) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: ResourceArn: " + arn + " not found");
    }
  }
}

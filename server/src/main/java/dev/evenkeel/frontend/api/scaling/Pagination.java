package dev.evenkeel.frontend.api.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The pagination members of a list request.
///
/// @param maxResults the maximum and default page size
record Pagination(Member<Integer> results, Member<String> token, int maxResults) {
  /// Appends these members to an input structure.
  static Pagination declare(Structure.Builder input, int maxResults) {
    return new Pagination(
        input.optional("MaxResults", ScalingShapes.NUMBER),
        input.optional("NextToken", ScalingShapes.TEXT),
        maxResults);
  }

  /// Writes the requested page.
  ///
  /// @param list the name of the response member that holds the results
  /// @param all all results, ordered by their unique `sortKey`, which contains a resource ID
  <T> JsonOut writePage(
      Members request,
      String list,
      List<T> all,
      Function<T, String> sortKey,
      BiConsumer<T, JsonOut> writer) {
    int limit = limit(request);
    @Nullable String token = request.get(this.token);
    String after = token == null || token.isEmpty() ? "" : read(token);
    List<T> remaining =
        all.stream().filter(each -> sortKey.apply(each).compareTo(after) > 0).toList();
    JsonOut out = JsonOut.start().array(list);
    for (T each : remaining.subList(0, Math.min(limit, remaining.size()))) {
      out.object();
      writer.accept(each, out);
      out.end();
    }
    out.endArray();
    if (remaining.size() > limit) {
      byte[] last = sortKey.apply(remaining.get(limit - 1)).getBytes(UTF_8);
      out.string("NextToken", Base64.getEncoder().encodeToString(last));
    }
    return out;
  }

  private int limit(Members request) {
    int limit = request.get(results, maxResults);
    if (limit < 1 || limit > maxResults) {
      throw ValidationMessages.ofConstraint(
          Integer.toString(limit),
          results.name(),
          limit < 1
              ? "Member must have value greater than or equal to 1"
              : "Member must have value less than or equal to " + maxResults);
    }
    return limit;
  }

  private static String read(String token) {
    try {
      String key = new String(Base64.getDecoder().decode(token), UTF_8);
      if (key.contains("table/")) {
        return key;
      }
    } catch (IllegalArgumentException _) {
      // Rejected below.
    }
    throw ApiException.of(
        ApiException.Kind.INVALID_NEXT_TOKEN, "The next token supplied was invalid");
  }
}

package dev.evenkeel.api.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.api.wire.Wording;
import dev.evenkeel.model.ApiException;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The pagination members of a list request.
///
/// @param most the maximum and default page size
record Page(Member<Integer> results, Member<String> token, int most) {
  /// Appends these members to an input structure.
  static Page next(Structure.Builder input, int most) {
    return new Page(
        input.optional("MaxResults", ScalingShapes.NUMBER),
        input.optional("NextToken", ScalingShapes.TEXT),
        most);
  }

  /// Writes the requested page.
  ///
  /// @param list the name of the response member that holds the results
  /// @param all all results, ordered by their unique `sortKey`
  <T> JsonOut answer(
      Members request,
      String list,
      List<T> all,
      Function<T, String> place,
      BiConsumer<T, JsonOut> writer) {
    int limit = limit(request);
    @Nullable String token = request.get(this.token);
    String behind = token == null || token.isEmpty() ? "" : read(token);
    List<T> rest = all.stream().filter(each -> place.apply(each).compareTo(behind) > 0).toList();
    JsonOut out = JsonOut.start().array(list);
    for (T each : rest.subList(0, Math.min(limit, rest.size()))) {
      out.object();
      writer.accept(each, out);
      out.end();
    }
    out.endArray();
    if (rest.size() > limit) {
      byte[] last = place.apply(rest.get(limit - 1)).getBytes(UTF_8);
      out.string("NextToken", Base64.getEncoder().encodeToString(last));
    }
    return out;
  }

  private int limit(Members request) {
    int limit = request.get(results, most);
    if (limit < 1 || limit > most) {
      throw Wording.ofConstraint(
          Integer.toString(limit),
          results.name(),
          limit < 1
              ? "Member must have value greater than or equal to 1"
              : "Member must have value less than or equal to " + most);
    }
    return limit;
  }

  private static String read(String token) {
    try {
      return new String(Base64.getDecoder().decode(token), UTF_8);
    } catch (IllegalArgumentException _) {
      throw ApiException.of(
          ApiException.Kind.INVALID_NEXT_TOKEN, "The next token supplied was invalid");
    }
  }
}

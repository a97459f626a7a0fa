package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.frontend.policy.ConditionKey;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Removes tags from a table or stream, ignoring keys that are not present. The response has no
/// body.
final class UntagResource implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("UntagResourceInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<List<String>> KEYS =
      INPUT.required("TagKeys", Shape.list(TableShapes.Tag.KEY_SHAPE));
  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;

  UntagResource(MetadataStore store) {
    this.store = store;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.tableOrStream(
        request.need(ARN),
        (context, _) ->
            context.withAll(
                ConditionKey.Kind.TAG_KEYS,
                request.need(KEYS).stream().map(TagRules::key).toList()));
  }

  @Override
  public Response run(Members request) {
    Arns.TableOrStream target = store.parse(request.need(ARN));
    List<String> keys = request.need(KEYS);
    if (keys.isEmpty()) {
      throw ApiException.validation(ValidationMessages.NO_TAG_KEYS);
    }
    TagRules.checkCount(keys.size());
    keys.forEach(TagRules::key);
    TagRules.checkExists(store, target, request.need(ARN));
    store.change(
        target,
        (_, before) -> {
          NavigableMap<String, String> tags = new TreeMap<>(before.tags());
          keys.forEach(tags::remove);
          return before.withTags(tags);
        });
    return Response.empty();
  }
}

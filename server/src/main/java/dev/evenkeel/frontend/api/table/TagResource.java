package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Adds tags to a table or stream, overwriting existing tags with the same keys. The response has
/// no body.
final class TagResource implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("TagResourceInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<List<Members>> TAGS = INPUT.required("Tags", TableShapes.Tag.LIST);
  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;

  TagResource(MetadataStore store) {
    this.store = store;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.tableOrStream(request.need(ARN), TagRules.conditionKeys(request.need(TAGS)));
  }

  @Override
  public Response run(Members request) {
    Arns.TableOrStream target = store.parse(request.need(ARN));
    if (request.need(TAGS).isEmpty()) {
      throw ApiException.validation(ValidationMessages.NO_TAGS);
    }
    SortedMap<String, String> added = TagRules.tags(request.need(TAGS));
    TagRules.checkExists(store, target, request.need(ARN));
    store.change(
        target,
        (_, before) -> {
          SortedMap<String, String> tags = new TreeMap<>(before.tags());
          tags.putAll(added);
          TagRules.checkCount(tags.size());
          return before.withTags(tags);
        });
    return Response.empty();
  }
}

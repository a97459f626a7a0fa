package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Lists all tags of a table or stream in one page, ordered by key. There are few tags, and some
/// tools read only the first page. A NextToken is interpreted as the last key seen, although none
/// is ever returned.
final class ListTagsOfResource implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("ListTagsOfResourceInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<String> TOKEN = INPUT.optional("NextToken", Shape.string());
  private static final Structure SHAPE = INPUT.build();

  private final MetadataStore store;

  ListTagsOfResource(MetadataStore store) {
    this.store = store;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.tableOrStream(request.need(ARN), Needs.Keys.NONE);
  }

  @Override
  public Response run(Members request) {
    Arns.TableOrStream target = store.parse(request.need(ARN));
    TagRules.checkExists(store, target, request.need(ARN));
    SortedMap<String, String> tags = store.get(target).tags();
    @Nullable String token = request.get(TOKEN);
    // Appending NUL gives the smallest string greater than the token.
    SortedMap<String, String> rest = token == null ? tags : tags.tailMap(token + "\0");
    JsonOut out = JsonOut.start().array("Tags");
    rest.forEach((key, value) -> out.object().string("Key", key).string("Value", value).end());
    return Response.ok(out.endArray());
  }
}

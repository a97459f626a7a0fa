package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Table;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Adds tags to a table, overwriting existing tags with the same keys. The response has no body.
final class TagResource implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("TagResourceInput");
  private static final Member<String> ARN = INPUT.required("ResourceArn", TableShapes.RESOURCE_ARN);
  private static final Member<List<Members>> TAGS = INPUT.required("Tags", TableShapes.Tag.LIST);
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;

  TagResource(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "TagResource";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    tables.arns().resource(request.need(ARN));
    if (request.need(TAGS).isEmpty()) {
      throw ApiException.validation("Atleast one Tag needs to be provided as Input.");
    }
    SortedMap<String, String> added = TagRules.tags(request.need(TAGS));
    Table tagged = TagRules.tagged(tables, request.need(ARN));
    tables.change(
        tagged.arn(),
        table -> {
          SortedMap<String, String> tags = new TreeMap<>(table.tags());
          tags.putAll(added);
          TagRules.checkCount(tags.size());
          return table.withTags(tags);
        });
    return Response.empty();
  }
}

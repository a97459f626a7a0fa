package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.frontend.policy.ConditionKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The operations on the tags of one kind of entity. Tag keys ignore case.
record TagOperations(Entities entities, Kind kind) {
  List<QueryOperation> all() {
    String label = Entities.label(kind);
    return List.of(
        iam(
            "Tag" + label,
            form -> entities.subject(kind, form).with(keys -> keys.withRequestTags(form.tags())),
            (form, found) -> change(found, form.tags().keySet(), form.tags())),
        iam(
            "Untag" + label,
            form ->
                entities
                    .subject(kind, form)
                    .with(keys ->
                        keys.withAll(ConditionKey.Kind.TAG_KEYS, form.tagKeys("TagKeys", ""))),
            (form, found) -> change(found, form.tagKeys("TagKeys", ""), Map.of())),
        iam(
            "List" + label + "Tags",
            form -> entities.subject(kind, form),
            (_, found) -> Shapes.whole("Tags", Shapes.tags(found.existing()))));
  }

  private Xml change(Subject subject, Collection<String> removed, Map<String, String> added) {
    return entities.change(
        subject,
        current -> {
          SortedMap<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
          tags.putAll(current.tags());
          for (String key : removed) {
            tags.remove(key);
          }
          tags.putAll(added);
          return current.withTags(Form.checkCount(tags));
        });
  }
}

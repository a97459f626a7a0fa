package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.schema.TableShapes.Definition;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.wire.HashOrder;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/// Validates attribute definitions and key schemas, with the same order of checks and error
/// messages as AWS.
public final class KeyRules {
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final int KEY_ATTRIBUTES_MAX = 2;

  private final List<KeySchema.KeyAttribute> definitions;
  private final List<String> defined;

  public KeyRules(List<Members> definitions) {
    this.definitions =
        definitions.stream()
            .map(member ->
                new KeySchema.KeyAttribute(
                    member.need(Definition.NAME),
                    AttributeValue.Type.valueOf(member.need(Definition.TYPE))))
            .toList();
    this.defined = this.definitions.stream().map(KeySchema.KeyAttribute::name).toList();
    firstDuplicate(defined)
        .ifPresent(name -> {
          throw ApiException.validation("Attribute Name is duplicated: " + name);
        });
  }

  /// Rejects a key schema that names an attribute twice.
  public static void checkDistinct(List<Members> elements) {
    if (firstDuplicate(elements.stream().map(each -> each.need(KeyElement.NAME)).toList())
        .isPresent()) {
      boolean isPair =
          elements.size() == 2
              && !elements
                  .getFirst()
                  .need(KeyElement.TYPE)
                  .equals(elements.getLast().need(KeyElement.TYPE));
      throw ApiException.validation(
          isPair
              ? "Both the Hash Key and the Range Key element in the KeySchema have the same name"
              : "The KeySchema contains multiple key attributes with the same name");
    }
  }

  private KeyRules(List<KeySchema.KeyAttribute> definitions, List<String> defined) {
    this.definitions = definitions;
    this.defined = defined;
  }

  /// Creates rules for existing attribute definitions.
  static KeyRules of(List<KeySchema.KeyAttribute> definitions) {
    return new KeyRules(
        definitions, definitions.stream().map(KeySchema.KeyAttribute::name).toList());
  }

  public List<KeySchema.KeyAttribute> definitions() {
    return definitions;
  }

  /// Validates and returns a table's key schema.
  public KeySchema tableKeys(List<Members> elements) {
    checkLength(elements, "KeySchema");
    checkEnoughDefinitions(elements);
    return keys(elements);
  }

  void checkEnoughDefinitions(List<Members> elements) {
    if (defined.size() < elements.size()) {
      throw ApiException.validation(
          "Invalid KeySchema: Some index key attribute have no definition");
    }
  }

  /// Returns the first duplicate name, if any.
  static Optional<String> firstDuplicate(List<String> names) {
    Set<String> seen = new HashSet<>();
    return names.stream().filter(name -> !seen.add(name)).findFirst();
  }

  /// Checks that every key attribute is defined.
  void checkDefined(List<Members> elements) {
    SequencedSet<String> names = new LinkedHashSet<>();
    elements.forEach(element -> names.add(element.need(KeyElement.NAME)));
    if (!defined.containsAll(names)) {
      throw ApiException.validation(
          INVALID
              + "Some index key attributes are not defined in AttributeDefinitions. Keys: "
              + HashOrder.of(names)
              + ", AttributeDefinitions: "
              + HashOrder.of(defined));
    }
  }

  /// Validates and returns a key schema of one or two attributes.
  KeySchema keys(List<Members> elements) {
    checkDefined(elements);
    if (!elements.getFirst().need(KeyElement.TYPE).equals("HASH")) {
      throw ApiException.validation(
          "Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
    }
    if (elements.size() == 1) {
      return new KeySchema(definition(elements.getFirst()), null);
    }
    checkDistinct(elements);
    if (!elements.getLast().need(KeyElement.TYPE).equals("RANGE")) {
      throw ApiException.validation(
          "Invalid KeySchema: The second KeySchemaElement is not a RANGE key type");
    }
    return new KeySchema(definition(elements.getFirst()), definition(elements.getLast()));
  }

  KeySchema.KeyAttribute definition(Members element) {
    return definitions.get(defined.indexOf(element.need(KeyElement.NAME)));
  }

  /// Enforces the limit of two key attributes. The service model's limit is higher, to allow for
  /// global indexes.
  static void checkLength(List<Members> elements, String path) {
    if (elements.size() > KEY_ATTRIBUTES_MAX) {
      throw ValidationMessages.ofConstraint(
          KeyElement.LIST.format(elements),
          path,
          "Member must have length less than or equal to " + KEY_ATTRIBUTES_MAX);
    }
  }

  /// Checks that every defined attribute is part of a key.
  public void checkAllUsed(KeySchema table, List<LocalIndex> indexes, List<TableIndex> global) {
    SequencedSet<String> used = new LinkedHashSet<>();
    table.attributes().forEach(attribute -> used.add(attribute.name()));
    indexes.forEach(
        index -> index.keys().attributes().forEach(attribute -> used.add(attribute.name())));
    used.addAll(GlobalIndexRules.used(global));
    if (used.size() == defined.size()) {
      return;
    }
    throw ApiException.validation(
        indexes.isEmpty() && global.isEmpty()
            ? INVALID
                + "Number of attributes in KeySchema does not exactly match number of attributes"
                + " defined in AttributeDefinitions"
            : INVALID
                + "Some AttributeDefinitions are not used. AttributeDefinitions: "
                + HashOrder.of(defined)
                + ", keys used: "
                + HashOrder.of(used));
  }
}

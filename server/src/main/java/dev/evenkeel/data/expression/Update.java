package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A bound update to one item.
public final class Update {
  /// Selects the message for type errors that are detected only when the update is applied.
  enum Wording {
    /// Messages for UpdateExpression.
    EXPRESSION(Functions.WRONG_TYPE),
    /// Messages for AttributeUpdates.
    LEGACY("Type mismatch for attribute to update");

    private final String wrongType;

    Wording(String wrongType) {
      this.wrongType = wrongType;
    }
  }

  private final PathTree<UpdateAction> tree;
  private final List<UpdateAction> actions;
  private final Wording wording;

  private Update(PathTree<UpdateAction> tree, List<UpdateAction> actions, Wording wording) {
    this.tree = tree;
    this.actions = actions;
    this.wording = wording;
  }

  /// @param actions bound actions
  /// @throws ApiException a ValidationException if paths overlap or conflict
  static Update of(List<UpdateAction> actions, Wording wording) {
    return of(ExpressionKind.UPDATE, actions, wording);
  }

  /// @param kind the source of the actions, used in error messages
  static Update of(ExpressionKind kind, List<UpdateAction> actions, Wording wording) {
    PathTree<UpdateAction> tree = new PathTree<>(kind);
    actions.forEach(action -> tree.add(action.path(), action));
    tree.check();
    return new Update(tree, List.copyOf(actions), wording);
  }

  /// Returns an update that changes nothing, for a request without an UpdateExpression.
  public static Update none() {
    return of(List.of(), Wording.EXPRESSION);
  }

  /// Returns the updated item.
  ///
  /// @param before the current item, which is not modified
  /// @throws ApiException a ValidationException if the update cannot be applied to the item or the
  ///   result exceeds the item size limit
  public BinaryItem apply(BinaryItem before) {
    return changed(before, before);
  }

  /// Returns the item that the update creates when none exists.
  ///
  /// @param key the key attributes of the new item
  /// @return null if the update has only REMOVE and DELETE actions
  /// @throws ApiException in the same cases as [#apply]
  public @Nullable BinaryItem create(Map<String, AttributeValue> key) {
    List<UpdateAction> additive = actions.stream().filter(UpdateAction::isAdditive).toList();
    if (additive.isEmpty() && !actions.isEmpty()) {
      return null;
    }
    // Skip REMOVE and DELETE actions, even if their paths are invalid.
    Update update = additive.size() == actions.size() ? this : of(additive, wording);
    return update.changed(null, BinaryItem.of(key));
  }

  private BinaryItem changed(@Nullable BinaryItem before, BinaryItem item) {
    BinaryItem after = new ItemUpdate(before, wording.wrongType).changes(tree).applyTo(item);
    if (after.size() > Limits.ITEM_BYTES_MAX) {
      throw ApiException.updateTooLarge();
    }
    return after;
  }

  /// Applies the item size limit to the names and values that SET and ADD are given, whatever they
  /// write. AWS does not apply this limit to PartiQL.
  ///
  /// @throws ApiException a ValidationException if they exceed it
  public void checkSize() {
    long bytes = 0;
    for (UpdateAction action : actions) {
      @Nullable Operand operand = given(action);
      if (operand != null) {
        bytes += SizeBudget.names(action.path()) + SizeBudget.literals(operand);
      }
      if (bytes > Limits.ITEM_BYTES_MAX) {
        throw ApiException.updateTooLarge();
      }
    }
  }

  /// Returns the operand of a SET or ADD action, or null for any other action.
  private static @Nullable Operand given(UpdateAction action) {
    return switch (action) {
      case UpdateAction.Set(Path _, Operand value) -> value;
      case UpdateAction.Add(Path _, Operand value) -> value;
      case UpdateAction.Remove _, UpdateAction.Delete _ -> null;
    };
  }

  /// Returns the values from the request that the update assigns or adds to top-level attributes.
  public Map<String, AttributeValue> literals() {
    Map<String, AttributeValue> literals = new LinkedHashMap<>();
    for (UpdateAction action : actions) {
      if (given(action) instanceof Operand.Literal(AttributeValue value)
          && !action.path().isNested()) {
        literals.put(action.path().head(), value);
      }
    }
    return literals;
  }

  /// Returns the top-level attributes that the update replaces by a value from the request.
  public List<String> overwrittenNames() {
    return actions.stream()
        .filter(action -> action instanceof UpdateAction.Set(Path _, Operand.Literal _))
        .filter(action -> !action.path().isNested())
        .map(action -> action.path().head())
        .toList();
  }

  /// Returns the updated top-level attributes in expression order.
  public Set<String> topLevelNames() {
    return Collections.unmodifiableSet(tree.attributes().keySet());
  }

  /// Returns an item image's values at the updated paths: UPDATED_OLD for the old image,
  /// UPDATED_NEW for the new one.
  public Map<String, AttributeValue> updated(@Nullable BinaryItem image) {
    return image == null ? Map.of() : tree.parts(image);
  }

  /// Rejects updates to key attributes.
  ///
  /// @throws ApiException a ValidationException if an action targets a key attribute
  public void rejectKeyUpdates(KeySchema keys) {
    for (String name : tree.attributes().keySet()) {
      if (keys.contains(name)) {
        throw ApiException.validation(
            "One or more parameter values were invalid: Cannot update attribute "
                + name
                + ". This attribute is part of the key");
      }
    }
  }

  /// Returns all actions in their original order.
  List<UpdateAction> actions() {
    return actions;
  }

  Wording wording() {
    return wording;
  }

  /// Returns the updated paths that descend into a map or list.
  List<Path> nestedPaths() {
    List<Path> nested = new ArrayList<>();
    for (UpdateAction action : actions) {
      if (action.path().isNested()) {
        nested.add(action.path());
      }
    }
    return nested;
  }
}

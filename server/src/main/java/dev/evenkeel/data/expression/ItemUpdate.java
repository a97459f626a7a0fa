package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemChanges;
import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Applies one update to one item. Builds the new values bottom-up along the update's paths and
/// shares untouched values with the old item, which is never modified. List indexes refer to
/// positions in the old item.
final class ItemUpdate {
  private static final String INVALID_PATH =
      "The document path provided in the update expression is invalid for update";

  /// The item before the update. Operands read from it.
  private final ItemView before;

  /// The error message for an action applied to a value of the wrong type.
  private final String wrongType;

  private final SizeBudget budget = new SizeBudget();

  ItemUpdate(@Nullable BinaryItem before, String wrongType) {
    this.before = new ItemView(before);
    this.wrongType = wrongType;
  }

  ItemChanges changes(PathTree<UpdateAction> actions) {
    return changes(actions.attributes(), before);
  }

  private ItemChanges changes(Map<String, PathTree.Node<UpdateAction>> nodes, ItemView old) {
    ItemChanges changes = new ItemChanges();
    nodes.forEach((name, node) -> {
      @Nullable ItemView map = node.members().isEmpty() ? null : old.members(name);
      if (map == null) {
        changes.set(name, change(node, old.get(name)));
      } else {
        changes.changeMembers(name, changes(node.members(), map));
      }
    });
    return changes;
  }

  /// Returns the new value at a node's path, or null if the value is removed.
  private @Nullable AttributeValue change(
      PathTree.Node<UpdateAction> node, @Nullable AttributeValue value) {
    @Nullable UpdateAction action = node.leaf();
    if (action != null) {
      @Nullable AttributeValue changed = act(action, value);
      if (changed != null) {
        budget.take(changed);
      }
      return changed;
    }
    if (value instanceof AttributeValue.M map && node.elements().isEmpty()) {
      return changeMembers(node, map);
    }
    if (value instanceof AttributeValue.L list && node.members().isEmpty()) {
      return changeElements(node, list);
    }
    throw ApiException.validation(INVALID_PATH);
  }

  private AttributeValue changeMembers(PathTree.Node<UpdateAction> node, AttributeValue.M map) {
    SequencedMap<String, AttributeValue> changed = new LinkedHashMap<>(map.values());
    for (var member : node.members().entrySet()) {
      put(changed, member.getKey(), change(member.getValue(), changed.get(member.getKey())));
    }
    return new AttributeValue.M(changed);
  }

  private AttributeValue changeElements(PathTree.Node<UpdateAction> node, AttributeValue.L list) {
    List<AttributeValue> old = list.values();
    List<AttributeValue> changed = new ArrayList<>(old.size() + 1);
    for (int i = 0; i < old.size(); i++) {
      PathTree.@Nullable Node<UpdateAction> element = node.elements().get(i);
      add(changed, element == null ? old.get(i) : change(element, old.get(i)));
    }
    for (var beyond : node.elements().tailMap(old.size()).values()) {
      add(changed, change(beyond, null));
    }
    return new AttributeValue.L(changed);
  }

  private @Nullable AttributeValue act(UpdateAction action, @Nullable AttributeValue value) {
    return switch (action) {
      case UpdateAction.Set(Path _, Operand operand) -> Functions.required(operand, before);
      case UpdateAction.Remove _ -> null;
      case UpdateAction.Add(Path _, Operand operand) ->
          sum(value, Functions.required(operand, before));
      case UpdateAction.Delete(Path _, Operand operand) ->
          difference(value, Functions.required(operand, before));
    };
  }

  private AttributeValue sum(@Nullable AttributeValue value, AttributeValue added) {
    return switch (added) {
      case AttributeValue _ when value == null -> added;
      case AttributeValue.N b when value instanceof AttributeValue.N a ->
          new AttributeValue.N(Numbers.result(a.value().add(b.value())));
      case AttributeValue.SS b when value instanceof AttributeValue.SS a ->
          new AttributeValue.SS(union(a.values(), b.values()));
      case AttributeValue.NS b when value instanceof AttributeValue.NS a ->
          new AttributeValue.NS(union(a.values(), b.values()));
      case AttributeValue.BS b when value instanceof AttributeValue.BS a ->
          new AttributeValue.BS(union(a.values(), b.values()));
      case AttributeValue.L b when value instanceof AttributeValue.L a ->
          new AttributeValue.L(concatenation(a.values(), b.values()));
      default -> throw ApiException.validation(wrongType);
    };
  }

  private @Nullable AttributeValue difference(
      @Nullable AttributeValue value, AttributeValue removed) {
    if (value == null) {
      return null;
    }
    return switch (removed) {
      case AttributeValue.SS b when value instanceof AttributeValue.SS a -> {
        List<String> left = without(a.values(), b.values());
        yield left.isEmpty() ? null : new AttributeValue.SS(left);
      }
      case AttributeValue.NS b when value instanceof AttributeValue.NS a -> {
        List<BigDecimal> left = without(a.values(), b.values());
        yield left.isEmpty() ? null : new AttributeValue.NS(left);
      }
      case AttributeValue.BS b when value instanceof AttributeValue.BS a -> {
        List<AttributeValue.Bytes> left = without(a.values(), b.values());
        yield left.isEmpty() ? null : new AttributeValue.BS(left);
      }
      default -> throw ApiException.validation(wrongType);
    };
  }

  private static <T> List<T> union(Collection<T> a, Collection<T> b) {
    LinkedHashSet<T> union = new LinkedHashSet<>(a);
    union.addAll(b);
    return List.copyOf(union);
  }

  /// Uses binary search on the sorted lists, because one update may subtract the same large set
  /// from hundreds of small ones.
  private static <T extends Comparable<T>> List<T> without(List<T> a, List<T> b) {
    return a.stream().filter(each -> Collections.binarySearch(b, each) < 0).toList();
  }

  private static <T> List<T> concatenation(List<T> a, List<T> b) {
    List<T> all = new ArrayList<>(a);
    all.addAll(b);
    return all;
  }

  private static void put(
      Map<String, AttributeValue> map, String name, @Nullable AttributeValue value) {
    if (value == null) {
      map.remove(name);
    } else {
      map.put(name, value);
    }
  }

  private static void add(List<AttributeValue> list, @Nullable AttributeValue value) {
    if (value != null) {
      list.add(value);
    }
  }
}

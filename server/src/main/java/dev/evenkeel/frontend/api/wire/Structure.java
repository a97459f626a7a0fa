package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;

/// A structure of named members: an operation's input or a part of it. Declare it once, as a
/// constant, with its members in service model order.
public final class Structure extends Shape<Members> {
  /// The suffix that the service model appends to an operation's name to name its input.
  private static final String INPUT = "Input";

  private final String name;
  private final String operation;
  private final List<Member<?>> members;
  private final Map<String, Member<?>> byName;

  /// The members in validation order. To match AWS, this is usually the iteration order of a Java
  /// `HashMap` of their camelCase names.
  private final List<Member<?>> validationOrder;

  private final ValidationMessages messages;

  /// Shared by all empty objects, so that a body with millions of `{}` uses little memory.
  private final Members empty;

  /// The constraint that an object without members violates, if any.
  private final List<String> ofEmpty;

  /// @param order the members that are validated before all others
  private Structure(
      String name, List<Member<?>> members, List<String> ofEmpty, List<Member<?>> order) {
    this.ofEmpty = ofEmpty;
    this.name = name;
    this.operation = name.replaceFirst("(" + INPUT + "|Request)$", "");
    this.members = List.copyOf(members);
    this.empty = new Members(this, members.size());
    this.byName = HashMap.newHashMap(members.size());
    for (Member<?> member : members) {
      if (byName.put(member.name(), member) != null) {
        throw new IllegalArgumentException(name + " has two members named " + member);
      }
    }
    Map<String, Member<?>> byCamelName = new HashMap<>();
    members.forEach(member -> byCamelName.put(Json.lowerCamel(member.name()), member));
    this.validationOrder =
        Stream.concat(order.stream(), byCamelName.values().stream()).distinct().toList();
    this.messages =
        ValidationMessages.of(
            name.endsWith(INPUT) ? name.substring(0, name.length() - INPUT.length()) : name);
  }

  /// @param name the structure's name in the service model
  public static Builder of(String name) {
    return new Builder(name);
  }

  /// The name in the service model.
  public String name() {
    return name;
  }

  /// Returns the name of the operation whose input this is. A service model appends `Input` or
  /// `Request` to that name.
  public String operation() {
    return operation;
  }

  /// Returns the members in declaration order.
  public List<Member<?>> members() {
    return members;
  }

  /// Parses and validates a request body.
  ///
  /// @throws ApiException a SerializationException or ValidationException, as described in the
  ///   package documentation
  public Members read(byte[] body) {
    return read(body, MemoryPool.UNLIMITED.open(), "");
  }

  /// Also reserves the memory of the members, and of the trees and messages that they will become.
  ///
  /// @param region the region that the ARNs of tables must name, or an empty string for any
  /// @throws MemoryShortage if that is not available
  public Members read(byte[] body, Reservation memory, String region) {
    long scratch = ParserMemory.scratchBytes(body);
    memory.add(scratch);
    Members read = parse(body, memory);
    memory.tryResize(memory.bytes() - scratch);
    Violations violations = new Violations(body, region);
    check(read, violations);
    if (!violations.all().isEmpty()) {
      throw messages.ofConstraints(violations, read);
    }
    if (!violations.isRegular()) {
      read.markIrregular();
    }
    return read;
  }

  private Members parse(byte[] body, Reservation memory) {
    try (JsonParser parser = Json.requestParser(body, new ParserMemory(memory))) {
      @Nullable JsonToken first = parser.nextToken();
      if (first == null) {
        throw Json.malformed();
      }
      Members read = readWithinLimits(parser);
      if (parser.nextToken() != null) {
        throw Json.malformed();
      }
      return read;
    } catch (JacksonException _) {
      throw Json.malformed();
    }
  }

  private Members readWithinLimits(JsonParser parser) {
    try {
      return read(parser, true);
    } catch (StreamConstraintsException _) {
      throw Json.beyondLimits(parser);
    }
  }

  @Override
  Members read(JsonParser parser, boolean element) {
    switch (parser.currentToken()) {
      case START_OBJECT -> {}
      case START_ARRAY -> throw Json.unexpectedList();
      case null, default -> throw Json.unexpectedScalar(element);
    }
    Members read = empty;
    long seen = 0;
    for (@Nullable String at = parser.nextName(); at != null; at = parser.nextName()) {
      @Nullable Member<?> member = byName.get(at);
      JsonToken token = parser.nextToken();
      if (member == null) {
        parser.skipChildren();
        continue;
      }
      long bit = 1L << member.ordinal;
      if ((seen & bit) != 0) {
        throw Json.duplicate(at);
      }
      seen |= bit;
      if (token != JsonToken.VALUE_NULL) {
        read = read == empty ? new Members(this, members.size()) : read;
        read.set(member, value(member, parser));
      }
    }
    return read;
  }

  @Override
  List<String> constraints() {
    return List.of();
  }

  @Override
  List<String> violated(Members value) {
    return value.equals(empty) ? ofEmpty : List.of();
  }

  @Override
  void addViolationOfElement(Supplier<String> list, Violations violations) {
    violations.add("", ofEmpty);
  }

  @Override
  void checkWithin(Members value, Violations violations) {
    for (Member<?> member : validationOrder) {
      check(value, member, violations);
    }
  }

  @Override
  public String format(Members value) {
    StringBuilder text = new StringBuilder(name).append('(');
    for (Member<?> member : members) {
      text.append(text.charAt(text.length() - 1) == '(' ? "" : ", ")
          .append(Json.lowerCamel(member.name()))
          .append('=')
          .append(format(value, member));
    }
    return text.append(')').toString();
  }

  boolean owns(Member<?> member) {
    return member.ordinal < members.size() && members.get(member.ordinal) == member;
  }

  private static <T> Object value(Member<T> member, JsonParser parser) {
    Object value = member.shape().read(parser, false);
    if (value instanceof String text) {
      ParserMemory.of(parser).add(ParserMemory.treeBytes(text));
    }
    return value;
  }

  private static <T> void check(Members values, Member<T> member, Violations violations) {
    @Nullable T value = values.raw(member);
    if (value == null && !member.required()) {
      return;
    }
    violations.enter(member);
    if (value == null) {
      violations.addAbsent();
    } else {
      member.shape().check(value, violations);
      @Nullable ApiException problem = violations.takePostponed();
      if (problem != null) {
        values.reject(member, problem);
      }
    }
    violations.leave();
  }

  private static <T> String format(Members values, Member<T> member) {
    @Nullable T value = values.raw(member);
    return value == null ? "null" : member.shape().format(value);
  }

  /// Collects the members of a structure.
  public static final class Builder {
    /// Limited because the members already seen are tracked in a 64-bit mask.
    private static final int MEMBERS_MAX = Long.SIZE;

    private final String name;
    private final List<Member<?>> members = new ArrayList<>();

    private Builder(String name) {
      this.name = name;
    }

    /// Declares a required member.
    public <T> Member<T> required(String member, Shape<T> shape) {
      return add(member, shape, true);
    }

    /// Declares an optional member.
    public <T> Member<T> optional(String member, Shape<T> shape) {
      return add(member, shape, false);
    }

    public Structure build() {
      return new Structure(name, members, List.of(), List.of());
    }

    /// Builds an input for which AWS lists the violations of these members first.
    public Structure buildValidatingFirst(Member<?>... order) {
      return new Structure(name, members, List.of(), List.of(order));
    }

    /// Builds the shape of a list's element that needs at least one member.
    ///
    /// @param constraint the wording of that rule
    public Structure buildNonEmpty(String constraint) {
      return new Structure(name, members, List.of(constraint), List.of());
    }

    private <T> Member<T> add(String member, Shape<T> shape, boolean required) {
      if (members.size() == MEMBERS_MAX) {
        throw new IllegalArgumentException(name + " has more members than are supported");
      }
      Member<T> added = new Member<>(member, shape, required, members.size());
      members.add(added);
      return added;
    }
  }
}

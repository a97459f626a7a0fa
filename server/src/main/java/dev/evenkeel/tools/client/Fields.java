package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the required members of a JSON object in a response. Unlike [Responses], it throws if a
/// member is missing or has another type. Unknown members are ignored.
///
/// @param source the operation or page that returned the object
public record Fields(String source, Map<String, AttributeValue> members) {
  /// Converts a JSON object to a typed result.
  @FunctionalInterface
  public interface Parser<T> {
    T parse(Fields fields) throws ClientException;
  }

  /// Converts the object to a record, as [JsonRecords] describes.
  public <T> T as(Class<T> type) throws ClientException {
    try {
      return JsonRecords.read(type, JsonText.text(json()));
    } catch (SyntaxException e) {
      throw invalid(e.reason());
    }
  }

  /// Returns the whole object, including unknown members.
  public AttributeValue json() {
    return AttributeValue.M.of(members);
  }

  /// Whether an optional member is present.
  public boolean has(String name) {
    return members.containsKey(name);
  }

  public String text(String name) throws ClientException {
    return Responses.text(require(name, members.get(name), AttributeValue.S.class));
  }

  public long number(String name) throws ClientException {
    return Responses.number(require(name, members.get(name), AttributeValue.N.class));
  }

  public boolean bool(String name) throws ClientException {
    return Responses.isTrue(require(name, members.get(name), AttributeValue.Bool.class));
  }

  public Fields object(String name) throws ClientException {
    return nested(name, members.get(name));
  }

  public List<String> texts(String name) throws ClientException {
    List<String> texts = new ArrayList<>();
    for (AttributeValue element : elements(name)) {
      texts.add(Responses.text(require(name, element, AttributeValue.S.class)));
    }
    return texts;
  }

  public <T> List<T> list(String name, Parser<T> parser) throws ClientException {
    List<T> list = new ArrayList<>();
    for (AttributeValue element : elements(name)) {
      list.add(parser.parse(nested(name, element)));
    }
    return list;
  }

  public List<AttributeValue> elements(String name) throws ClientException {
    return Responses.elements(require(name, members.get(name), AttributeValue.L.class));
  }

  private Fields nested(String name, @Nullable AttributeValue value) throws ClientException {
    return new Fields(source, Responses.members(require(name, value, AttributeValue.M.class)));
  }

  private AttributeValue require(
      String name, @Nullable AttributeValue value, Class<? extends AttributeValue> type)
      throws ClientException {
    if (value == null || !type.isInstance(value)) {
      throw invalid("member '" + name + (value == null ? "' is missing" : "' has the wrong type"));
    }
    return value;
  }

  private ClientException invalid(String problem) {
    return new ClientException(
        "InvalidResponse",
        "invalid response to "
            + source
            + ": "
            + problem
            + "; check that the server runs this version of Evenkeel");
  }
}

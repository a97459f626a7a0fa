package dev.evenkeel.frontend.api;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.List;
import java.util.Map;

/// Writes the extra members of an [dev.evenkeel.data.model.ApiException] as JSON.
public final class ErrorMembers {
  private ErrorMembers() {}

  public static void write(JsonOut out, Object value) {
    switch (value) {
      case BinaryItem item -> out.item(item);
      case String text -> out.generator().writeString(text);
      case List<?> list -> {
        out.generator().writeStartArray();
        list.forEach(each -> write(out, each));
        out.generator().writeEndArray();
      }
      case Map<?, ?> map -> {
        out.object();
        map.forEach((name, each) -> {
          out.name(String.valueOf(name));
          write(out, each);
        });
        out.end();
      }
      default -> throw new IllegalArgumentException("cannot write a value of " + value.getClass());
    }
  }
}

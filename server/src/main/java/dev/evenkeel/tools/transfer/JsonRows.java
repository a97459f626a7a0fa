package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;

/// Formats one page of an export in a JSON form. For an array, the caller adds the brackets, and
/// the commas between pages.
final class JsonRows implements AutoCloseable {
  private final Export.Form form;
  private final JsonGenerator out;
  private boolean isEmpty = true;

  JsonRows(Export.Form form, OutputStream page) {
    this.form = form;
    this.out = JsonText.generator(page);
  }

  void add(AttributeValue.M item) {
    if (form == Export.Form.ARRAY) {
      out.writeRaw(isEmpty ? "\n" : ",\n");
    }
    if (form == Export.Form.TYPED) {
      out.writeStartObject().writeName("Item");
      DynamoJson.writeItem(item, out);
      out.writeEndObject();
    } else {
      JsonText.write(ScanResponse.unambiguous(item), out);
    }
    if (form != Export.Form.ARRAY) {
      out.writeRaw('\n');
    }
    isEmpty = false;
  }

  @Override
  public void close() {
    out.close();
  }
}

package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;

/// Formats items for the console exactly as [Export] does, one page at a time and without keeping
/// any state.
public final class PageFormatter {
  /// Every row has a cell for every column, so a page can be far larger than its items.
  private static final long CELLS_MAX = 10_000_000;

  private PageFormatter() {}

  /// Returns a JSON object with `text`, the part of the file for these items.
  ///
  /// CSV takes two passes. In the first, `Observe` is true, and each response has the `columns` to
  /// send as `Columns` from then on.
  ///
  /// @param body a JSON object with `Table`, `Form`, `Items`, and whether the page is `First` or
  ///   `Last`
  public static byte[] format(byte[] body) throws SyntaxException, ClientException {
    Map<String, AttributeValue> request = Responses.members(JsonText.parse(body));
    Export.Form form = Export.Form.valueOf(Responses.text(request.get("Form")));
    List<AttributeValue> items = Responses.elements(request.get("Items"));
    if (form == Export.Form.CSV) {
      return JsonText.bytes(csv(request, items));
    }
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    try (JsonRows rows = new JsonRows(form, page)) {
      for (AttributeValue item : items) {
        rows.add(Responses.item(item));
      }
    }
    String text = page.toString(UTF_8);
    if (form == Export.Form.ARRAY) {
      text = (Responses.isTrue(request.get("First")) ? "[" : items.isEmpty() ? "" : ",") + text;
      text += Responses.isTrue(request.get("Last")) ? "\n]\n" : "";
    }
    return JsonText.bytes(JsonText.object("text", text));
  }

  private static AttributeValue csv(Map<String, AttributeValue> request, List<AttributeValue> items)
      throws ClientException, SyntaxException {
    CsvExport csv = new CsvExport(TableShape.of(Responses.members(request.get("Table"))));
    csv.restore(request.get("Columns"));
    if (Responses.isTrue(request.get("Observe"))) {
      for (AttributeValue item : items) {
        csv.observe(Responses.item(item).values());
      }
      return JsonText.object("columns", csv.save());
    }
    if ((long) items.size() * Responses.elements(request.get("Columns")).size() > CELLS_MAX) {
      throw new SyntaxException("the items have too many different attributes for CSV");
    }
    StringBuilder text =
        new StringBuilder(Responses.isTrue(request.get("First")) ? csv.header() : "");
    for (AttributeValue item : items) {
      text.append(csv.row(Responses.item(item).values()));
    }
    return JsonText.object("text", text.toString());
  }
}

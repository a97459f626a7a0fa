package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What the import readers make of an object.
///
/// @param errors each rejected line, as `line: reason`
record Parsed(List<BinaryItem> items, List<String> errors) implements ItemFormats.Sink {
  private static final KeySchema.KeyAttribute ID =
      new KeySchema.KeyAttribute("id", AttributeValue.Type.N);
  private static final Table TABLE =
      new Table(
          new Table.Identity(
              new TableSchema(1, "table", new KeySchema(ID, null), List.of()), "", "", 0),
          List.of(ID, new KeySchema.KeyAttribute("blob", AttributeValue.Type.B)),
          new TableSettings(
              TableCapacity.onDemand(
                  TableCapacity.OnDemandMaximum.NONE, TableCapacity.Warm.ON_DEMAND),
              null,
              TableSettings.History.NONE,
              null,
              false,
              false,
              null,
              Map.of()),
          DerivedState.NONE,
          new TreeMap<>(),
          null,
          Table.Status.CREATING);

  static Parsed of(Transfer.Format format, String text) {
    return of(format, text.getBytes(UTF_8));
  }

  static Parsed of(Transfer.Format format, byte[] object) {
    Parsed parsed = new Parsed(new ArrayList<>(), new ArrayList<>());
    try {
      new TextFormats()
          .read(
              new Transfer.Import("", "", format, Transfer.Compression.NONE, ',', List.of()),
              TABLE,
              new ByteArrayInputStream(object),
              parsed);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return parsed;
  }

  @Override
  public void accept(long line, BinaryItem item) {
    items.add(item);
  }

  @Override
  public void reject(long line, String reason) {
    errors.add(line + ": " + reason);
  }
}

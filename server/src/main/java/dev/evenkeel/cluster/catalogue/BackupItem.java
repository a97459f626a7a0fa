package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBytes;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Encodes a backup as an item of the system table.
///
/// Attributes: `key`, `version`, `id`, `name`, `created`, `type` (USER if absent), `moment`
/// [region, ledger, time]?, `ledgerSplits`?, `cut` [time, group, slot, group, slot…]?, `state`,
/// `table` {as in the catalogue entry}, `parts` [[group, from, to, folder, pieces, items, bytes]…],
/// `problem`?. Earlier parts may be in the pages of the list `parts`.
final class BackupItem implements PagedCodec<Backup> {
  static final BackupItem CODEC = new BackupItem();

  /// An upper bound of the encoded size of a part, without its bounds.
  static final int PART_BYTES = 100;

  private static final String PARTS = "parts";
  private static final String LEDGER_SPLITS = "ledgerSplits";

  private BackupItem() {}

  @Override
  public List<Prefix<?>> prefixes(Backup backup) {
    List<Prefix<?>> all = new ArrayList<>(TableItem.CODEC.prefixes(backup.table()));
    // A failed backup drops its parts, and their pages with them.
    if (!backup.parts().isEmpty()) {
      all.add(new Prefix<>(PARTS, backup.parts(), BackupItem::part));
    }
    return all;
  }

  @Override
  public ItemFields encode(Backup backup, ToIntFunction<String> paged) {
    ItemFields table = TableItem.CODEC.encode(backup.table(), paged);
    table.put(SystemTable.KEY, TableItem.key(backup.table().name())).put(SystemTable.VERSION, 1);
    Backup.@Nullable Moment moment = backup.moment();
    List<Backup.Part> parts = backup.parts();
    int pagedParts = paged.applyAsInt(PARTS);
    if (pagedParts > 0) {
      // An earlier release must fail instead of restoring only some parts from the archive.
      table.put("format", TableItem.FORMAT_PAGED);
    }
    return new ItemFields()
        .put("id", backup.id())
        .put("name", backup.name())
        .put("created", backup.createdMillis())
        .put("type", backup.type().name())
        .put(
            "moment",
            backup.moment(),
            it -> tuple(new S(it.region()), N.of(it.ledger()), N.of(it.micros())))
        .put(
            LEDGER_SPLITS,
            backup.needsLedgerSplits() ? backup.moment() : null,
            it -> N.of(it.ledgerSplits()))
        .put("cut", moment == null ? null : moment.cut(), BackupItem::cut)
        .put("state", backup.state().name())
        .put("table", table.toValue())
        .put("problem", backup.problem().isEmpty() ? null : backup.problem())
        .putList(PARTS, parts.subList(pagedParts, parts.size()), BackupItem::part);
  }

  private static AttributeValue part(Backup.Part part) {
    Partition partition = part.partition();
    return tuple(
        N.of(partition.group()),
        new B(partition.from()),
        new B(partition.to()),
        new S(part.prefix()),
        N.of(part.chunks()),
        N.of(part.items()),
        N.of(part.bytes()));
  }

  @Override
  public Backup decode(ItemFields item, Pages pages) {
    Table table = TableItem.CODEC.decode(ItemFields.of(item.value("table")), pages);
    Function<AttributeValue, Backup.Part> decoder = part -> part(table.id(), asList(part));
    List<Backup.Part> parts = new ArrayList<>(pages.read(PARTS, decoder));
    parts.addAll(item.list(PARTS, decoder));
    return new Backup(
        item.text("id"),
        item.text("name"),
        table,
        item.number("created"),
        item.has("type") ? Backup.Type.valueOf(item.text("type")) : Backup.Type.USER,
        item.has("moment") ? moment(item) : null,
        Backup.State.valueOf(item.text("state")),
        parts,
        item.has("problem") ? item.text("problem") : "");
  }

  private static Backup.Moment moment(ItemFields item) {
    List<AttributeValue> moment = item.list("moment");
    int splits = item.has(LEDGER_SPLITS) ? (int) item.number(LEDGER_SPLITS) : 0;
    return new Backup.Moment(
        asText(moment.get(0)),
        (int) asNumber(moment.get(1)),
        splits,
        asNumber(moment.get(2)),
        item.has("cut") ? cut(item.list("cut")) : null);
  }

  private static AttributeValue cut(LogCut cut) {
    List<AttributeValue> numbers = new ArrayList<>(List.of(N.of(cut.commitMicros())));
    cut.slots().forEach((group, slot) -> numbers.addAll(List.of(N.of(group), N.of(slot))));
    return new AttributeValue.L(numbers);
  }

  private static LogCut cut(List<AttributeValue> numbers) {
    SortedMap<Long, Long> slots = new TreeMap<>();
    for (int i = 1; i < numbers.size(); i += 2) {
      slots.put(asNumber(numbers.get(i)), asNumber(numbers.get(i + 1)));
    }
    return new LogCut(asNumber(numbers.getFirst()), slots);
  }

  private static Backup.Part part(long table, List<AttributeValue> part) {
    return new Backup.Part(
        new Partition(asNumber(part.get(0)), table, asBytes(part.get(1)), asBytes(part.get(2))),
        asText(part.get(3)),
        (int) asNumber(part.get(4)),
        asNumber(part.get(5)),
        asNumber(part.get(6)));
  }
}

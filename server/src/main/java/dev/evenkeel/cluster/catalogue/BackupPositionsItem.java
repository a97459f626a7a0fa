package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBytes;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.BackupPositions.Loss;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.data.model.Partition;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// Encodes [BackupPositions] as an item of the system table.
///
/// Attributes: `awaited`, `cut`?, `positions` [[group, table, from, to, slot, commit time, bytes,
/// entry, [node…], transaction ID…]…], `losses` [[group, node]…]. Both lists may have pages.
final class BackupPositionsItem implements PagedCodec<BackupPositions> {
  static final BackupPositionsItem CODEC = new BackupPositionsItem();

  private static final String POSITIONS = "positions";
  private static final String LOSSES = "losses";
  private static final String CUT = "cut";

  private BackupPositionsItem() {}

  @Override
  public List<Prefix<?>> prefixes(BackupPositions value) {
    return List.of(
        new Prefix<>(POSITIONS, value.positions(), BackupPositionsItem::encodePosition),
        new Prefix<>(LOSSES, value.losses(), loss -> tuple(N.of(loss.group()), N.of(loss.node()))));
  }

  @Override
  public ItemFields encode(BackupPositions value, ToIntFunction<String> paged) {
    ItemFields item = new ItemFields().put("awaited", value.isAwaited());
    if (value.cutMicros() > 0) {
      item.put(CUT, value.cutMicros());
    }
    for (Prefix<?> list : prefixes(value)) {
      item.put(
          list.name(), new L(list.encode(paged.applyAsInt(list.name()), list.elements().size())));
    }
    return item;
  }

  private static AttributeValue encodePosition(Position position) {
    Partition partition = position.partition();
    Stream<AttributeValue> fixed =
        Stream.of(
            N.of(partition.group()),
            N.of(partition.table()),
            new B(partition.from()),
            new B(partition.to()),
            N.of(position.slot()),
            N.of(position.commitMicros()),
            N.of(position.bytes()),
            N.of(position.entry()),
            new L(position.holders().stream().<AttributeValue>map(N::of).toList()));
    return new L(
        Stream.concat(fixed, position.committed().stream().map(AttributeValue.S::new)).toList());
  }

  @Override
  public BackupPositions decode(ItemFields item, Pages pages) {
    return new BackupPositions(
        item.bool("awaited"),
        item.has(CUT) ? item.number(CUT) : 0,
        list(item, pages, POSITIONS, BackupPositionsItem::decodePosition),
        list(item, pages, LOSSES, loss -> new Loss(asNumber(loss.get(0)), asNumber(loss.get(1)))));
  }

  private static <E> List<E> list(
      ItemFields item, Pages pages, String name, Function<List<AttributeValue>, E> ofTuple) {
    Function<AttributeValue, E> decoder = element -> ofTuple.apply(asList(element));
    return Stream.concat(pages.read(name, decoder).stream(), item.list(name, decoder).stream())
        .toList();
  }

  private static Position decodePosition(List<AttributeValue> fields) {
    return new Position(
        new Partition(
            asNumber(fields.get(0)),
            asNumber(fields.get(1)),
            asBytes(fields.get(2)),
            asBytes(fields.get(3))),
        asNumber(fields.get(4)),
        asNumber(fields.get(5)),
        asNumber(fields.get(6)),
        asNumber(fields.get(7)),
        asList(fields.get(8)).stream().map(ItemFields::asNumber).toList(),
        fields.stream().skip(9).map(ItemFields::asText).toList());
  }
}

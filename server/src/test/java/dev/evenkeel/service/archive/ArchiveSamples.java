package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.formats.Decoded;
import dev.evenkeel.formats.Sample;
import dev.evenkeel.frontend.auth.KeySamples;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.replication.partition.StoreSamples;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.service.transfer.ListedObjects;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Decodes the objects of the archive, including backups, for the golden files. Compressed bytes
/// depend on the library's version, so written objects are compared after decompression.
public final class ArchiveSamples {
  private static final int MAGIC_BYTES = 4;

  private final String name;
  private final byte[] content;
  private final String[] path;
  private final ArchiveLayout layout;

  /// Receives what the production code writes.
  private final ObjectStore written = new MemoryObjectStore();

  private ArchiveSamples(String name, byte[] content) {
    this.name = name;
    this.content = content;
    this.path = name.split("/", -1);
    this.layout = new ArchiveLayout(path.length > 1 ? path[1] : "");
  }

  public static Decoded object(String name, byte[] content) throws IOException {
    String pattern = Sample.pattern(name);
    return new ArchiveSamples(name, content).decode(pattern).mark("archive object " + pattern);
  }

  private Decoded decode(String pattern) throws IOException {
    return switch (pattern) {
      case "archives/#" ->
          new Decoded(path[1]).writesText(name, () -> ArchiveIdentity.marker(path[1]));
      case "backups/#-#/#-#/#" -> chunk(records().stream().map(BinaryItem::wrap).toList());
      case "imports/#-#/objects-#/#" -> bulkPutObjects();
      case "recoveries/#" -> {
        ClusterId cluster = ClusterId.parse(new String(content, UTF_8));
        FencedArchive.fence(written, cluster);
        yield new Decoded(cluster).writes(content, () -> Objects.requireNonNull(written.get(name)));
      }
      case "keys/#" -> KeySamples.archived(name, content);
      case "keys/ids/#/#", "keys/secrets/#/#" -> KeySamples.escrowed(name, content);
      case "regions/#/log/#/#-#-#-#-#", "regions/#/log/#/#-#-#-#-#-#-#-#" -> logBatch();
      case "regions/#/snapshots/#/#-#-#",
          "regions/#/snapshots/#/#-#-#-#-#",
          "regions/#/pairs/#/#-#-#-#-#/manifest" ->
          manifest();
      case "regions/#/pairs/#/#-#-#/#", "regions/#/pairs/#/#-#-#-#-#/#" -> pairs();
      case "regions/#/journal/#/#-#-#" -> journal();
      case "regions/#/writers/#-#" ->
          new Decoded(new WriterClaim(archive(), path[3]).node())
              .writesText(name, () -> layout.writers() + path[3]);
      case "regions/#/progress/#" -> watermarks();
      case "regions/#/gaps/#-#-#-#" -> {
        Gap gap = Gap.all(archive()).getFirst();
        yield new Decoded(gap).writesText(name, () -> gap.name(layout));
      }
      case "regions/#/unneeded/#-#" -> {
        long[] numbers = ArchiveLayout.numbers(layout.unneeded(), name);
        yield new Decoded(numbers)
            .writesText(name, () -> layout.unneeded() + ArchiveLayout.joined(numbers));
      }
      // Release 0.2.0 kept the result of its last verification here. Nothing reads it any more.
      case "regions/#/rehearsals/#" -> new Decoded(new String(content, StandardCharsets.UTF_8));
      default -> throw Sample.unknown("the object " + pattern);
    };
  }

  /// Each record has the key, the size and the version of an input object.
  private Decoded bulkPutObjects() throws IOException {
    List<Object> values = new ArrayList<>();
    for (byte[] record : records()) {
      WireReader in = new WireReader(record);
      values.add(ListedObjects.read(in));
    }
    return compressed(values, () -> ChunkedObject.write(written, directory(), 0, records()));
  }

  private Decoded logBatch() throws IOException {
    String directory = layout.log(group());
    LogBatch batch = Objects.requireNonNull(LogBatch.of(ArchiveLayout.numbers(directory, name)));
    String name = batch.name(directory);
    List<Entry> entries =
        EncodedBatch.checked(name, Records.read(archive().objects(), name), batch).entries();
    HashChain before = batch.before();
    if (before == null) {
      return readOnly(List.of(batch, entries));
    }
    return compressed(
        List.of(batch, entries),
        () -> EncodedBatch.of(entries, batch.micros(), before).write(written, directory));
  }

  private Decoded journal() throws IOException {
    JournalObject object = JournalObject.list(archive(), layout.journals()).getFirst();
    JournalObject.Content stored = Objects.requireNonNull(object.read(archive()));
    List<JournalObject.Part> parts = new ArrayList<>();
    List<Object> values = new ArrayList<>(List.of(object, stored.watermarks()));
    for (int i = 0; i < stored.pairs().size(); i += 2) {
      parts.add(JournalObject.Part.of(stored.pairs().get(i), stored.pairs().get(i + 1)));
      values.addAll(
          List.of(
              parts.getLast().group(),
              parts.getLast().batch().header(),
              parts.getLast().batch().entries()));
    }
    return compressed(
        values,
        () ->
            object.write(new RegionArchive(written, layout.region()), stored.watermarks(), parts));
  }

  private PartitionSnapshot snapshot() {
    return Objects.requireNonNull(PartitionSnapshot.of(ArchiveLayout.numbers("", path[4])));
  }

  /// A sample must be the manifest of a snapshot with one object of pairs.
  private Decoded manifest() throws IOException {
    PartitionSnapshot snapshot = snapshot();
    ReplicaState state = ReplicaState.decode(group(), records().getLast());
    return compressed(
        List.of(snapshot, state),
        () -> {
          byte[] key = {1};
          Cursor pairs = StoreSamples.storeOf(key, key).scanOnce(key, new byte[] {2});
          PartitionSnapshot.write(
              new ArchivedLog.Snapshot(state, List.of(pairs), pairs, pairs),
              layout,
              written,
              snapshot.id(),
              snapshot.chain(),
              Progress.IGNORED);
        });
  }

  private Decoded pairs() throws IOException {
    List<byte[]> records = records();
    PartitionSnapshot snapshot = snapshot();
    return chunk(
            IntStream.range(0, records.size() / 2)
                .mapToObj(i -> new Sample("stored", records.get(2 * i), records.get(2 * i + 1)))
                .toList())
        .writesText(directory(), () -> snapshot.pairs(layout, group()));
  }

  /// A sample must be the first chunk in its directory.
  private Decoded chunk(Object value) throws IOException {
    return compressed(
        value,
        () -> {
          try (ChunkedObject chunks = new ChunkedObject(written, directory())) {
            chunks.add(records().toArray(byte[][]::new));
            chunks.finish();
          }
        });
  }

  private Decoded watermarks() throws IOException {
    ArchiveWatermarks marks = new ArchiveWatermarks();
    marks.read(archive());
    return readOnly(
        records().stream().map(record -> marks.of(ByteBuffer.wrap(record).getLong())).toList());
  }

  private interface Writer {
    void write() throws IOException;
  }

  /// Describes an object without writing it again, as for one that only an older release wrote.
  private Decoded readOnly(Object value) {
    return new Decoded(value)
        .mark("archive header " + HexFormat.of().formatHex(content, 0, MAGIC_BYTES));
  }

  private Decoded compressed(Object value, Writer writer) throws IOException {
    return readOnly(value)
        .writes(
            uncompressed(content),
            () -> {
              writer.write();
              return uncompressed(Objects.requireNonNull(written.get(name), "the name differs"));
            });
  }

  private byte[] uncompressed(byte[] object) throws IOException {
    try (InputStream in = ObjectCodec.open(name, object)) {
      return in.readAllBytes();
    }
  }

  private List<byte[]> records() throws IOException {
    return Records.parse(name, content);
  }

  /// Returns an archive that holds only the sample.
  private RegionArchive archive() throws IOException {
    ObjectStore objects = new MemoryObjectStore();
    objects.put(name, content);
    return new RegionArchive(objects, layout.region());
  }

  private String directory() {
    return name.substring(0, name.lastIndexOf('/'));
  }

  private long group() {
    return HexFormat.fromHexDigitsToLong(path[3]);
  }
}

package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompressionOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/// Writes an SST file that RocksDB then ingests unchanged, at the lowest level where its keys fit.
final class RocksBulk implements BulkWriter {
  private static final System.Logger LOGGER = System.getLogger(RocksBulk.class.getName());
  private static final String SUFFIX = ".bulk";

  /// LZ4 acceleration factor. It cuts the time to write incompressible data by 40%, and makes
  /// compressible data 10% larger.
  private static final int ACCELERATION = 8;

  private final RocksDB database;
  private final ReferenceCount references;
  private final Path file;
  private final SstFileWriter writer;
  private final EmptyRanges empty;
  private final DeferredWrites deferred;
  private byte @Nullable [] firstKey;
  private byte[] lastKey = new byte[0];

  /// @param references the reference count of the database, which may be closed while this writer
  ///   is open
  RocksBulk(
      RocksDB database,
      ReferenceCount references,
      EmptyRanges empty,
      DeferredWrites deferred,
      Options options,
      Path file)
      throws IOException {
    this.database = database;
    this.references = references;
    this.empty = empty;
    this.deferred = deferred;
    this.file = file;
    try (EnvOptions files = new EnvOptions().setBytesPerSync(options.bytesPerSync());
        CompressionOptions quick = new CompressionOptions().setLevel(-ACCELERATION);
        Options own = new Options(options).setCompressionOptions(quick)) {
      this.writer = new SstFileWriter(files, own);
    }
    try {
      writer.open(file.toString());
    } catch (RocksDBException e) {
      close();
      throw failed(e);
    }
  }

  /// Creates a temporary file in the store's directory.
  static Path file(Path directory) throws IOException {
    return Files.createTempFile(directory, "", SUFFIX);
  }

  /// Deletes uncommitted files left by a previous run.
  static void deleteLeftovers(Path directory) {
    try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      left.forEach(RocksBulk::delete);
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "cannot delete unfinished files in " + directory + ": " + e);
    }
  }

  @Override
  public void put(byte[] key, byte[] value) throws IOException {
    try {
      writer.put(key, value);
      firstKey = firstKey == null ? key : firstKey;
      lastKey = key;
    } catch (RocksDBException e) {
      throw failed(e);
    }
  }

  @Override
  public void seal() throws IOException {
    try {
      writer.finish();
    } catch (RocksDBException e) {
      throw failed(e);
    }
  }

  @Override
  public void commit() throws IOException {
    deferred.during(this::ingest);
  }

  private void ingest() throws IOException {
    if (!references.acquire()) {
      throw new IOException("the ordered store is closed");
    }
    List<KeyRange> keys =
        firstKey == null ? List.of() : List.of(KeyRange.closed(firstKey, lastKey));
    empty.beginWrite(keys);
    try (IngestExternalFileOptions options = new IngestExternalFileOptions().setMoveFiles(true)) {
      database.ingestExternalFile(List.of(file.toString()), options);
    } catch (RocksDBException e) {
      throw failed(e);
    } finally {
      empty.endWrite(keys);
      references.release();
    }
  }

  private IOException failed(RocksDBException cause) {
    return new IOException(
        "cannot add a file to " + file.getParent() + ": " + cause.getMessage(), cause);
  }

  @Override
  public void close() {
    writer.close();
    delete(file);
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          file + " cannot be deleted and remains until the next start: " + e);
    }
  }
}

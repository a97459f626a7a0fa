package dev.evenkeel.service.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Writes the data files of one share of an export. Their names and contents depend only on the
/// lines, so another attempt overwrites them with the same items. Not thread-safe.
final class DataFiles implements AutoCloseable {
  /// The size of a file before compression. The line that exceeds it is the last one.
  private static final int FILE_BYTES = 16 << 20;

  private static final int NAME_CHARS = 26;

  private final Share share;
  private final String directory;
  private final String extension;
  private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
  private final MessageDigest digest = md5();
  private final List<byte[]> manifest = new ArrayList<>();
  private OutputStream lines;
  private long fileLines;
  private long fileBytes;
  private long items;
  private long itemBytes;

  /// @param directory ends with a slash
  DataFiles(Share share, String directory, Transfer.Format format) throws IOException {
    this.share = share;
    this.directory = directory;
    this.extension = format == Transfer.Format.ION ? ".ion.gz" : ".json.gz";
    this.lines = openFile();
  }

  private OutputStream openFile() throws IOException {
    OutputStream out = new DigestOutputStream(compressed, digest);
    return new BufferedOutputStream(new FastGzip(out), FastGzip.BUFFER_BYTES);
  }

  /// @param size the size of the line's item
  void add(byte[] line, int size) throws IOException {
    if (fileBytes >= FILE_BYTES) {
      write();
      compressed.reset();
      lines = openFile();
    }
    lines.write(line);
    fileLines++;
    fileBytes += line.length;
    items++;
    itemBytes += size;
  }

  private void write() throws IOException {
    lines.close();
    byte[] content = compressed.toByteArray();
    String seed = share.transfer().id() + "/" + share.number() + "/" + manifest.size();
    String key =
        directory
            + HexFormat.of().formatHex(md5().digest(seed.getBytes(UTF_8))).substring(0, NAME_CHARS)
            + extension;
    SequencedMap<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put("itemCount", fileLines);
    entry.put("md5Checksum", Base64.getEncoder().encodeToString(digest.digest()));
    entry.put("etag", share.bucket().put(key, content));
    entry.put("dataFileS3Key", key);
    manifest.add(share.formats().manifestLine(entry));
    fileLines = 0;
    fileBytes = 0;
  }

  /// Writes the last file, even if it is empty, and saves the share's lines of the manifest.
  TransferState.Counts finish() throws IOException {
    write();
    share.save(manifest);
    return new TransferState.Counts(items, itemBytes, 0, "");
  }

  static String checksum(byte[] content) {
    return Base64.getEncoder().encodeToString(md5().digest(content));
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has MD5", e);
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}

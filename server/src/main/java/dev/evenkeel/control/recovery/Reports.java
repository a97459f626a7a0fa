package dev.evenkeel.control.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.telemetry.Release;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/// What the surviving nodes have, without the items of their tables. Methods block.
///
/// ```
/// file = gzip (heading ‖ node (4) ‖ (length (4) ‖ key ‖ length (4) ‖ value)* ‖ 0 (4))
/// ```
///
/// [Source] describes the keys. Only the release that wrote a file reads it, because all survivors
/// must compute the same plan.
public final class Reports {
  private static final byte[] HEADING =
      ("Evenkeel recovery report " + Release.CURRENT.number() + "\n").getBytes(UTF_8);

  private final ItemStore store;
  private final int self;
  private final SortedMap<Integer, List<Source>> sources = new TreeMap<>();
  private final SortedMap<Integer, String> digests = new TreeMap<>();

  /// Creates the report of this node.
  ///
  /// @param scratch an empty store for all reports
  public Reports(ItemStore scratch, int self, List<Remains> remains) throws IOException {
    this.store = scratch;
    this.self = self;
    List<Source> own = new ArrayList<>();
    for (Remains each : remains) {
      own.add(new Source(store, self, own.size()));
      own.getLast().survey(each);
    }
    sources.put(self, own);
    MessageDigest digest = sha256();
    Pairs.forEach(
        store,
        Source.keysOf(self),
        (key, value) -> {
          digest.update(key);
          digest.update(value);
        });
    digests.put(self, HexFormat.of().formatHex(digest.digest()));
  }

  /// Writes this node's report, and closes the stream.
  public void write(OutputStream file) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(file)))) {
      out.write(HEADING);
      out.writeInt(self);
      Pairs.forEach(
          store,
          Source.keysOf(self),
          (key, value) -> {
            for (byte[] part : List.of(key, value)) {
              out.writeInt(part.length);
              out.write(part);
            }
          });
      out.writeInt(0);
    }
  }

  /// Adds a report. If the node's report is already known, only checks that the two are equal.
  public void add(InputStream file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(new GZIPInputStream(file)))) {
      if (!Arrays.equals(in.readNBytes(HEADING.length), HEADING)) {
        throw new IOException("it is not a report of release " + Release.CURRENT.number());
      }
      int node = in.readInt();
      String digest = readPairs(in, !sources.containsKey(node));
      if (!digests.computeIfAbsent(node, _ -> digest).equals(digest)) {
        throw new IOException(
            "the files of node "
                + node
                + " have changed since one of its reports was written; use only a new one");
      }
      if (!sources.containsKey(node)) {
        List<Source> loaded = new ArrayList<>();
        for (Source next = new Source(store, node, 0);
            next.load();
            next = new Source(store, node, loaded.size())) {
          loaded.add(next);
        }
        sources.put(node, loaded);
      }
    } catch (EOFException | ZipException e) {
      throw new IOException("it is damaged, or not a report", e);
    }
  }

  private String readPairs(DataInputStream in, boolean stores) throws IOException {
    MessageDigest digest = sha256();
    for (byte[] key = part(in); key.length > 0; key = part(in)) {
      byte[] value = part(in);
      digest.update(key);
      digest.update(value);
      if (stores) {
        Pairs.put(store, key, value);
      }
    }
    // Reading past the end verifies the checksum.
    if (in.read() >= 0) {
      throw new ZipException("trailing bytes");
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static byte[] part(DataInputStream in) throws IOException {
    return in.readNBytes(Math.max(0, in.readInt()));
  }

  /// Returns the numbers of the surviving nodes, in ascending order.
  public List<Integer> nodes() {
    return List.copyOf(sources.keySet());
  }

  int self() {
    return self;
  }

  List<Source> sources() {
    return sources.values().stream().flatMap(List::stream).toList();
  }

  /// Returns a number that depends on all reports and on a text.
  long fingerprint(String text) {
    return ByteBuffer.wrap(sha256().digest((digests + text).getBytes(UTF_8))).getLong();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }
}

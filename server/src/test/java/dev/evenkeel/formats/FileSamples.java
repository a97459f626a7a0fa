package dev.evenkeel.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.engine.wal.SegmentSamples;
import dev.evenkeel.frontend.auth.KeySamples;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.ReceiverFile;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.TrustedTimeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Decodes the files of a data directory, other than those that RocksDB writes.
final class FileSamples {
  private FileSamples() {}

  /// The file is empty when it is created.
  private static Decoded trustedTime(String text) {
    if (text.isEmpty()) {
      return new Decoded(text);
    }
    TrustedTime.State state = Objects.requireNonNull(TrustedTimeFile.parse(text));
    return new Decoded(state).writesText(text, () -> TrustedTimeFile.format(state));
  }

  static Decoded file(String name, byte[] bytes) throws IOException {
    String text = new String(bytes, UTF_8);
    Decoded decoded =
        switch (name) {
          case "node", "node.new" -> node(text);
          case "nodes" -> {
            Roster roster = Roster.parse(text);
            yield new Decoded(roster).writesText(text, roster::toString);
          }
          case "evenkeel.format", "cluster" -> identity(name, bytes);
          case "alarm-receivers" -> receivers(name, bytes);
          case CrashGuard.FILE -> new Decoded(text).writesText(text, () -> text);
          case TrustedTimeFile.NAME, TrustedTimeFile.NAME + ".new" -> trustedTime(text);
          case "master.key" -> KeySamples.masterKey(bytes);
          case "access-keys.json" -> KeySamples.file(bytes);
          default -> SegmentSamples.file(name, bytes);
        };
    return decoded.mark("file " + Sample.pattern(name));
  }

  /// Reads the cluster identity from a real directory, and saves it again.
  private static Decoded identity(String name, byte[] bytes) throws IOException {
    Path path = Files.createTempDirectory("golden");
    Path file = path.resolve(name);
    try (DataDirectory directory = DataDirectory.open(path)) {
      Files.write(file, bytes);
      ClusterIdentity identity = directory.affiliation(true).identity();
      Files.delete(file);
      Internals.run(directory, "save", identity);
      byte[] saved = Files.readAllBytes(file);
      return new Decoded(identity).writes(bytes, () -> saved);
    } catch (CommandException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      try (Stream<Path> files = Files.list(path)) {
        for (Path each : files.toList()) {
          Files.delete(each);
        }
      }
      Files.delete(path);
    }
  }

  private static Decoded receivers(String name, byte[] bytes) throws IOException {
    Path path = Files.createTempDirectory("golden");
    Path file = Files.write(path.resolve(name), bytes);
    try {
      SortedMap<String, String> values = new ReceiverFile(path).read();
      Files.delete(file);
      new ReceiverFile(path).save(values);
      byte[] saved = Files.readAllBytes(file);
      return new Decoded(values).writes(bytes, () -> saved);
    } finally {
      Files.deleteIfExists(file);
      Files.delete(path);
    }
  }

  /// The file is read and rewritten in one step, which increments the start count and adds a random
  /// run. Earlier releases ignore the runs.
  private static Decoded node(String text) {
    Decoded decoded = new Decoded(text);
    text.lines().forEach(line -> decoded.mark("node file line " + line.replaceAll("=.*", "")));
    return decoded.writes(
        text.replace("life=1\n", "life=2\n").getBytes(UTF_8), () -> withoutNewRun(start(text)));
  }

  private static byte[] withoutNewRun(byte[] file) {
    return new String(file, UTF_8)
        .replaceFirst("runs=[0-9a-f]{16}\n|(?<=runs=)[0-9a-f]{16},", "")
        .getBytes(UTF_8);
  }

  private static byte[] start(String text) throws IOException {
    try (RealEnvironment environment = RealEnvironment.inMemory(1 << 20, _ -> {})) {
      try (Disk.File file = environment.disk().open(NodeFile.NAME)) {
        file.write(0, ByteBuffer.wrap(text.getBytes(UTF_8)));
      }
      NodeFile.open(environment, "local", 1, false);
      try (Disk.File file = environment.disk().open(NodeFile.NAME)) {
        byte[] bytes = new byte[(int) file.size()];
        file.read(0, ByteBuffer.wrap(bytes));
        return bytes;
      }
    }
  }
}

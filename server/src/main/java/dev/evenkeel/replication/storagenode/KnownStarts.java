package dev.evenkeel.replication.storagenode;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The files that expose an old copy of a data directory. Methods block.
///
/// ```
/// starts   the latest start of each other node that this node has seen, one on each line:
///            (identity ‖ " " ‖ start count ‖ " " ‖ process ‖ "\n")* ‖ CRC-32C of these lines
/// stale-<identity>
///          a peer has shown that this directory is an old copy; each start raises the start
///          count, so the copy would otherwise catch up
/// ```
public record KnownStarts(Disk disk) {
  private static final String NAME = "starts";

  /// Returns nothing if the file is missing or damaged.
  public List<Hello.Sender> read(String region) {
    String text = text();
    String lines = text.substring(0, text.lastIndexOf('\n') + 1);
    if (!text.equals(withChecksum(lines))) {
      return List.of();
    }
    return lines
        .lines()
        .map(line -> Stream.of(line.split(" ")).mapToLong(Long::parseLong).toArray())
        .map(fields -> new Hello.Sender(region, fields[0], fields[1], fields[2], false))
        .toList();
  }

  private String text() {
    try {
      return disk.readText(NAME);
    } catch (IOException _) {
      return "";
    }
  }

  public void write(List<Hello.Sender> starts) throws IOException {
    String lines =
        starts.stream()
            .map(each -> each.identity() + " " + each.startCount() + " " + each.process() + "\n")
            .collect(Collectors.joining());
    disk.replace(NAME, withChecksum(lines));
  }

  private static String withChecksum(String lines) {
    CRC32C checksum = new CRC32C();
    checksum.update(lines.getBytes(UTF_8));
    return lines + checksum.getValue();
  }

  /// Marks the directory for as long as it keeps this identity.
  public void markStale(long identity) throws IOException {
    disk.replace(staleName(identity), "");
  }

  public boolean isStale(long identity) throws IOException {
    return disk.exists(staleName(identity));
  }

  public static String staleName(long identity) {
    return "stale-" + NodeIdentity.text(identity);
  }
}

package dev.evenkeel.tools.cli.support;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.Version;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes the ZIP file of a support bundle, and keeps the list of what is missing. Thread-safe.
final class Bundle {
  private final SortedMap<String, String> missing = new ConcurrentSkipListMap<>();

  /// Guards `zip`.
  private final ReentrantLock lock = new ReentrantLock();

  private final ZipOutputStream zip;

  Bundle(OutputStream out) {
    this.zip = new ZipOutputStream(out);
  }

  void add(String name, byte[] content) throws IOException {
    lock.lock();
    try {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(content);
    } finally {
      lock.unlock();
    }
  }

  void markMissing(String name, String reason) {
    missing.put(name, reason);
  }

  /// Returns the reason for each missing process or file.
  SortedMap<String, String> missing() {
    return new TreeMap<>(missing);
  }

  /// Adds the manifest and ends the file, once all other calls have returned.
  void finish(List<Discovery.Reached> processes) throws IOException {
    Map<String, String> urls = new LinkedHashMap<>();
    processes.forEach(each -> urls.put(Discovery.name(each.node()), each.endpoint().url()));
    add(
        "manifest.json",
        JsonText.bytes(
            JsonText.object(
                "created", Instant.now().toString(),
                "cli", Version.number(),
                "complete", missing.isEmpty(),
                "processes", object(urls),
                "missing", object(missing))));
    zip.finish();
  }

  /// Omits the user and password of URLs, which `--endpoint` accepts.
  private static AttributeValue object(Map<String, String> texts) {
    Map<String, AttributeValue> members = new LinkedHashMap<>();
    texts.forEach((name, text) ->
        members.put(name, new AttributeValue.S(text.replaceAll("://[^/\\s]*@", "://"))));
    return AttributeValue.M.of(members);
  }
}

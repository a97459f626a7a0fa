package dev.evenkeel.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.FrameSamples;
import dev.evenkeel.formats.Sample;
import dev.evenkeel.formats.Terms;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.NetworkObserver;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks that every node can still be rolled back: until the upgrade is finalized, no format of a
/// later cluster version reaches a disk, a store or the archive. A node of the previous release
/// never receives a format that it does not support.
///
/// The vocabulary of the earlier version comes from the golden files, not from the production
/// gates.
public final class FormatsAreGated {
  private final ZonedRegion region;
  private final int version;
  private final Terms known;
  private final Set<String> checkedFormats = new TreeSet<>();
  private boolean isFinalizing;

  /// Starts checking a region that has not started yet, and makes it archive all tables.
  public FormatsAreGated(ZonedRegion region, int version) {
    this.region = region;
    this.version = version;
    this.known = Terms.upTo(version);
    region.network().observe(this::onFrame);
    region.archiveAll(new CheckedArchive());
    region.beforeStart(machine -> {
      machine.disk().whenWritten((name, bytes) -> onWrite(new Sample("file", name, bytes)));
      machine.store().whenPut((key, value) -> onWrite(new Sample("stored", key, value)));
    });
  }

  /// Permits later formats in storage. Call when the operator finalizes the upgrade.
  public void finalizing() {
    assertThat(checkedFormats).containsExactly("archive", "file", "frame", "stored");
    isFinalizing = true;
  }

  private void onFrame(int from, int to, NetworkObserver.Fate fate, ByteBuffer frame) {
    if (fate == NetworkObserver.Fate.DELIVERED
        && region.nodes().stream().anyMatch(it -> it.number() == to && it.version() == version)) {
      Sample sample = new Sample("frame", FrameSamples.bytes(frame));
      check(sample, known, "node " + to + " receives a format that its release");
    }
  }

  private void onWrite(Sample sample) {
    if (!isFinalizing) {
      check(sample, known, "a node stores a format that cluster version " + version);
    }
  }

  private void check(Sample sample, Terms vocabulary, String action) {
    checkedFormats.add(sample.format());
    List<String> missing = vocabulary.missingFor(sample);
    if (!missing.isEmpty()) {
      AssertionError error = new AssertionError(action + " cannot read: " + missing);
      // Fail in a step of its own, where the node's error handling cannot interfere.
      region
          .simulator()
          .after(
              0,
              "ungated format",
              () -> {
                throw error;
              });
    }
  }

  private final class CheckedArchive implements ObjectStore {
    private final ObjectStore objects = new MemoryObjectStore();

    @Override
    public void put(String name, byte[] content) throws IOException {
      onWrite(new Sample("archive", name, content));
      objects.put(name, content);
    }

    @Override
    public byte @Nullable [] get(String name) throws IOException {
      return objects.get(name);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
      return objects.list(prefix, after);
    }

    @Override
    public void delete(List<String> names) throws IOException {
      objects.delete(names);
    }

    @Override
    public void deleteAll(String prefix) throws IOException {
      objects.deleteAll(prefix);
    }
  }
}

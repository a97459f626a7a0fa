package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RangeCounterTest {
  /// Wraps a store so that the scan with the given number fails.
  private static ItemStore failingAt(int scan, ItemStore store) {
    AtomicInteger scans = new AtomicInteger();
    return (ItemStore)
        Proxy.newProxyInstance(
            ItemStore.class.getClassLoader(),
            new Class<?>[] {ItemStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("scanOnce") && scans.incrementAndGet() == scan) {
                throw new IOException("the disk is gone");
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Test
  void failedStartLeavesNoCursorOpen() {
    ItemStore store = MemoryItemStore.create();
    ItemStore failing = failingAt(2, store);

    assertThatThrownBy(() ->
            new RangeCounter(
                new Partitioning(7, 2).partition(0), failing, new SpeculativeState(store)))
        .hasMessage("the disk is gone");

    assertThat(store.retire()).as("whether the store may be closed").isTrue();
  }
}

package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ObjectStore;

/// Tests the in-memory object store.
class MemoryObjectStoreTest extends ObjectStoreContract {
  @Override
  ObjectStore create() {
    return new MemoryObjectStore();
  }
}

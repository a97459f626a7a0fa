package dev.evenkeel.runtime;

import dev.evenkeel.environment.ObjectStore;

/// Tests the in-memory object store.
class MemoryObjectsTest extends ObjectStoreContract {
  @Override
  ObjectStore create() {
    return new MemoryObjects();
  }
}

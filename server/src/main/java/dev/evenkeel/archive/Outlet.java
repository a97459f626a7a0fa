package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;

/// An object store to write records to, and the codec to compress them with.
record Outlet(ObjectStore objects, Packing packing) {}

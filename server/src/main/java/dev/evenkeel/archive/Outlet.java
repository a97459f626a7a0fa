package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;

/// Where records are written, and how they are packed.
record Outlet(ObjectStore objects, Packing packing) {}

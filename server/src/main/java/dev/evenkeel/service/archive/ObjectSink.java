package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;

/// An object store to write records to, and the codec to compress them with.
public record ObjectSink(ObjectStore objects, ObjectCodec codec) {}

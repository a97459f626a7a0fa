package dev.evenkeel.config;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The location of the archive.
public sealed interface ArchiveLocation {
  /// No archive. A multi-node cluster has none unless a shared location is configured.
  record None() implements ArchiveLocation {}

  /// An in-memory archive, used when the whole cluster runs in memory.
  record Memory() implements ArchiveLocation {}

  /// A directory.
  ///
  /// @param path the absolute path
  record Directory(Path path) implements ArchiveLocation {}

  /// An S3 bucket, or a prefix within one.
  ///
  /// @param prefix the key prefix, without leading or trailing slashes; may be empty
  /// @param endpoint the URL of an S3-compatible server, or null for AWS S3
  record Bucket(String name, String prefix, @Nullable URI endpoint) implements ArchiveLocation {}
}

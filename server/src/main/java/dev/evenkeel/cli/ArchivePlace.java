package dev.evenkeel.cli;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The location of the archive.
public sealed interface ArchivePlace {
  /// No archive. A multi-node cluster has none unless a shared location is configured.
  record Nowhere() implements ArchivePlace {}

  /// An in-memory archive, used when the whole cluster runs in memory.
  record Memory() implements ArchivePlace {}

  /// A directory.
  ///
  /// @param path the absolute path
  record Folder(Path path) implements ArchivePlace {}

  /// An S3 bucket, or a prefix within one.
  ///
  /// @param prefix the key prefix, without leading or trailing slashes; may be empty
  /// @param endpoint the URL of an S3-compatible server, or null for AWS S3
  record Bucket(String name, String prefix, @Nullable URI endpoint) implements ArchivePlace {}
}

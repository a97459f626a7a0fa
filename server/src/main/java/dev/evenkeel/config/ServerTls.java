package dev.evenkeel.config;

import java.nio.file.Path;

/// The PEM files for TLS between a node and its clients.
///
/// @param key the certificate's private key; may be in the same file as the certificate
public record ServerTls(Path certificate, Path key) {}

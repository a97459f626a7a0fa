/// Installs each package built by `make dist` in a clean environment, and checks that an AWS SDK
/// can put an item and get it back.
///
/// ```
/// tarball ──▶ a root file system from the image's base layer (C library, shell) ─┐ src/test/packages/container
/// image   ──▶ its layers, started according to its configuration ────────────────┘
/// Debian  ──▶ a minimal Debian with systemd, in a private network ───────────────  src/test/packages/machine
/// npm, wheel ──▶ an empty project with the manual's example and no Java ─────────  src/test/packages/project
/// arm64   ──▶ an arm64 image's root file system, under qemu-user ────────────────  src/test/packages/arm64
/// ```
///
/// `make dist-test` runs these tests. They need Linux and root privileges to create mounts and
/// users. If a prerequisite is missing, the test is skipped with a message that names it.
@NullMarked
package dev.evenkeel.conformance.packages;

import org.jspecify.annotations.NullMarked;

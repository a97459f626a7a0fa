/// `evenkeel init`: writes the certificates, first access key and configuration of a secure
/// cluster.
///
/// ```
/// InitCommand ─┬▶ MachineOptions ─▶ Inventory ─▶ Machine ─▶ Host    what the operator named
///              ├▶ ClusterDirectory ─▶ ConfigurationFiles            what is written
///              │                   └▶ HaproxyFile
///              └▶ Instructions                                      what is printed
/// ```
///
/// The command opens no connection and resolves no host name. The `install` script, a resource that
/// is copied to each machine's directory, does the work on the machines.
@NullMarked
package dev.evenkeel.tools.cli.init;

import org.jspecify.annotations.NullMarked;

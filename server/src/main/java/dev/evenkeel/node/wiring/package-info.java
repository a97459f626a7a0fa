/// Assembles the features into a [Database]. Production and the simulation use the same wiring, and
/// differ only in the environment.
///
/// [Wiring] constructs the components in the order of their dependencies. A feature with several
/// parts has a class of its own, such as [ArchiveWiring] or [GlobalWiring]. [LiveSettings] connects
/// components to the settings that change while the cluster runs. Feature logic belongs in a lower
/// layer.
@NullMarked
package dev.evenkeel.node.wiring;

import org.jspecify.annotations.NullMarked;

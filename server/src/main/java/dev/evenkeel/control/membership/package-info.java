/// The region's nodes, and what each of them stores. [RegionView] is this process's current view,
/// and [Surveyor] collects an inventory from every node.
///
/// The system item `nodes` lists the region's nodes. Each node registers itself there
/// (`NodeRegistry`).
@NullMarked
package dev.evenkeel.control.membership;

import org.jspecify.annotations.NullMarked;

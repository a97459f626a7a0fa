/// Computes one health verdict for the whole region.
///
/// [HealthAssessment] derives the verdict from a survey of all nodes. It counts only replicas that
/// are complete and can take writes. [VerdictService] runs it on the system leader, so that every
/// process reports the same verdict.
@NullMarked
package dev.evenkeel.control.health;

import org.jspecify.annotations.NullMarked;

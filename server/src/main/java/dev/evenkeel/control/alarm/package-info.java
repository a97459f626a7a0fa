/// Decides which alarms are firing, and delivers them.
///
/// [BudgetRules] and [CanaryRules] turn counts into symptoms, and [Blame] finds their likely cause.
/// [AlarmTransitions] raises an alarm for a symptom that lasts, and resolves it when the symptom
/// has gone. [AlarmBook] holds the state, and [AlarmDelivery] sends it to the receivers. None of
/// this needs a quorum.
@NullMarked
package dev.evenkeel.control.alarm;

import org.jspecify.annotations.NullMarked;

package dev.evenkeel.data.monitoring;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The receivers that are configured at one moment. Receivers with the same address are equal.
///
/// @param webhook null if there is none
public record AlarmReceivers(@Nullable AlarmReceiver webhook, List<AlarmReceiver> alertmanagers) {}

package dev.evenkeel.data.monitoring;

import java.io.IOException;
import java.util.List;

/// A system that is notified of alarms.
public interface AlarmReceiver {
  /// Sends the alarms. Blocks.
  ///
  /// @throws IOException if the receiver has not accepted them
  void send(List<Alarm> alarms) throws IOException;
}

package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.model.AttributeValue;
import java.time.Duration;
import java.util.Map;

/// Waits for a cluster job and shows its progress on the terminal.
final class JobWatch {
  private static final Duration LOOK = Duration.ofMillis(300);

  /// Gives up after this many consecutive polls find the job blocked, since it probably needs
  /// operator action.
  private static final int LOOKS_WAITING_MAX = 30;

  private final DynamoClient client;
  private final Surroundings surroundings;
  private final long number;

  JobWatch(DynamoClient client, Surroundings surroundings, long number) {
    this.client = client;
    this.surroundings = surroundings;
    this.number = number;
  }

  /// Blocks until the job is done.
  ///
  /// @throws Refusal if the job has failed or is blocked
  void await() throws CallFailure, Refusal, InterruptedException {
    int waiting = 0;
    try {
      for (AttributeValue job = find(); JobLines.isOpen(job); job = find()) {
        show(job);
        boolean isWaiting = JobLines.text(job, "state").equals("waiting");
        waiting = isWaiting ? waiting + 1 : 0;
        if (waiting > LOOKS_WAITING_MAX) {
          throw Refusal.because(
              "job "
                  + number
                  + " is blocked: "
                  + JobLines.text(job, "reason")
                  + "; it will resume automatically");
        }
        Thread.sleep(LOOK);
      }
    } finally {
      clear();
    }
  }

  private AttributeValue find() throws CallFailure, Refusal, InterruptedException {
    for (AttributeValue job :
        Answers.elements(client.call(PartitionTask.SERVICE + "ListJobs", Map.of()).get("Jobs"))) {
      if (JobLines.number(job, "job") == number && !JobLines.text(job, "kind").equals("split")) {
        if (JobLines.text(job, "state").equals("failed")) {
          throw Refusal.because("job " + number + " failed: " + JobLines.text(job, "reason"));
        }
        return job;
      }
    }
    throw Refusal.because("job " + number + " no longer exists");
  }

  private void show(AttributeValue job) {
    if (surroundings.isWatched()) {
      String bar = ProgressLine.bar(JobLines.number(job, "done"), JobLines.number(job, "total"));
      surroundings.err().print(ProgressLine.CLEAR + bar + JobLines.done(job));
      surroundings.err().flush();
    }
  }

  private void clear() {
    if (surroundings.isWatched()) {
      surroundings.err().print(ProgressLine.CLEAR);
    }
  }
}

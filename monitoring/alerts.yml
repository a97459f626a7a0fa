# Prometheus rules for one Evenkeel cluster, scraped by a job named `evenkeel`. See docs/operate/monitoring.md.
# A page needs attention now, and a ticket can wait. "like" names the cluster's own alarm with the same severity.
groups:
  - name: evenkeel
    rules:
      - alert: EvenkeelIsDown
        expr: up{job="evenkeel"} == 0
        for: 1m
        labels: {severity: ticket} # like UnderReplicated
      - alert: EvenkeelIsNotStarting # /status names the nodes that the process is waiting for
        expr: evenkeel_starting == 1
        for: 1m
        labels: {severity: page} # like RegionUnavailable
      - alert: EvenkeelFailsRequests # more than 0.1% of requests fail with a server error
        expr: |
          sum(rate(evenkeel_request_errors_total{error=~"InternalServerError|ServiceUnavailable"}[5m]))
            > 0.001 * sum(rate(evenkeel_request_duration_seconds_count[5m]))
        for: 5m
        labels: {severity: page} # like ErrorBudgetBurn
      - alert: EvenkeelStandsStill # replication groups are unavailable; check /health
        expr: sum by (instance) (evenkeel_replica_stopped) > 0
        for: 1m
        labels: {severity: page} # like RegionUnavailable
      - alert: EvenkeelLacksCopies # groups are under-replicated; do not stop another node
        expr: sum(evenkeel_replica_lacking) > 0
        for: 10m
        labels: {severity: ticket} # like UnderReplicated
      - alert: EvenkeelSyncsSlowly # the disk that holds the write-ahead log is slow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(evenkeel_wal_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: ticket}
      - alert: EvenkeelArchiveLags # the archive is unreachable or too slow
        expr: evenkeel_archive_lag_seconds > 300
        labels: {severity: ticket} # like ArchiveProblem
      - alert: EvenkeelDisasterWouldLoseData # see evenkeel status; also fires without --archive
        expr: min(evenkeel_disaster_loss_seconds) > 300
        for: 2m
        labels: {severity: ticket} # like ArchiveProblem
      - alert: EvenkeelTableHasNoBackup # a scheduled table has had no good backup for a day
        expr: max by (table) (evenkeel_backup_age_seconds) == +Inf
        for: 1d
        labels: {severity: ticket} # like BackupMissed
      - alert: EvenkeelArchiveIsWrong # check the server log for details
        expr: increase(evenkeel_archive_faults_total[1d]) > 0
        labels: {severity: ticket} # like ArchiveProblem
      - alert: EvenkeelScrubFoundAFault # see evenkeel scrub --status
        expr: evenkeel_scrub_unresolved > 0
        labels: {severity: page} # like ScrubFinding
      - alert: EvenkeelScrubFoundAFault # in the last day, even if the fault has been repaired
        expr: sum by (instance) (increase(evenkeel_scrub_findings_total[1d])) > 0
        labels: {severity: ticket}
      - alert: EvenkeelScrubIsLate # some data has not been verified for three cycles
        expr: evenkeel_scrub_oldest_verification_seconds > 3 * 86400
        labels: {severity: ticket}
      - alert: EvenkeelClockIsAhead # above 300 seconds, the node stops deleting expired data
        expr: evenkeel_clock_ahead_seconds > 60
        for: 5m
        labels: {severity: ticket} # like ClockSkew
      - alert: EvenkeelIndexLags # a global secondary index is falling behind
        expr: evenkeel_index_backlog > 10000
        for: 10m
        labels: {severity: ticket}
      - alert: EvenkeelTaskFails # the server log has the reason
        expr: evenkeel_task_failing_seconds > 600
        labels: {severity: ticket} # like TaskFailing
      - alert: EvenkeelAlarmsAreNotEvaluated # no process raises the cluster's own alarms, or all are down
        expr: absent(evenkeel_alarms_evaluating == 1)
        for: 2m
        labels: {severity: page}

  # These repeat the cluster's own alarms. Remove them if you use --alertmanager.
  # 0.0001 is the error budget of the default target, 99.99%.
  - name: evenkeel-availability
    rules:
      - record: evenkeel:failure_ratio:rate5m
        expr: |
          sum by (source, access) (rate(evenkeel_availability_failures_total{source!="attempt"}[5m]))
            / sum by (source, access) (rate(evenkeel_availability_requests_total[5m]))
      - record: evenkeel:failure_ratio:rate30m
        expr: |
          sum by (source, access) (rate(evenkeel_availability_failures_total{source!="attempt"}[30m]))
            / sum by (source, access) (rate(evenkeel_availability_requests_total[30m]))
      - record: evenkeel:failure_ratio:rate1h
        expr: |
          sum by (source, access) (rate(evenkeel_availability_failures_total{source!="attempt"}[1h]))
            / sum by (source, access) (rate(evenkeel_availability_requests_total[1h]))
      - record: evenkeel:failure_ratio:rate6h
        expr: |
          sum by (source, access) (rate(evenkeel_availability_failures_total{source!="attempt"}[6h]))
            / sum by (source, access) (rate(evenkeel_availability_requests_total[6h]))
      - record: evenkeel:failure_ratio:rate3d
        expr: |
          sum by (source, access) (rate(evenkeel_availability_failures_total{source!="attempt"}[3d]))
            / sum by (source, access) (rate(evenkeel_availability_requests_total[3d]))
      - alert: EvenkeelBurnsBudget # see evenkeel availability
        expr: |
          (
            evenkeel:failure_ratio:rate1h > 14.4 * 0.0001 and evenkeel:failure_ratio:rate5m > 14.4 * 0.0001
            and sum by (source, access) (increase(evenkeel_availability_failures_total[1h])) >= 10
          ) or (
            evenkeel:failure_ratio:rate6h > 6 * 0.0001 and evenkeel:failure_ratio:rate30m > 6 * 0.0001
            and sum by (source, access) (increase(evenkeel_availability_failures_total[6h])) >= 10
          )
        labels: {severity: page} # like ErrorBudgetBurn
      - alert: EvenkeelBurnsBudgetSlowly # see evenkeel availability --since 3d
        expr: |
          (
            evenkeel:failure_ratio:rate3d > 1 * 0.0001 and evenkeel:failure_ratio:rate6h > 1 * 0.0001
            and sum by (source, access) (increase(evenkeel_availability_failures_total[3d])) >= 10
          )
        labels: {severity: ticket} # like ErrorBudgetSlowBurn
      - alert: EvenkeelAlarm # see evenkeel alarms
        expr: max by (alarm, subject, severity) (evenkeel_alarm_firing) == 1
        labels: {severity: '{{ $labels.severity }}'}

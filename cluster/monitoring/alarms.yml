# Prometheus' alerting rules for Carillon. docs/operate/alarms.md says what to do about each alarm.
#
# Each cluster is one `job`, whose name begins with "carillon". Scrape at least every 30 s.
#
# Gauges are read through last_over_time(…[2m]), so that a failed scrape or an election neither ends an
# alarm nor starts its `for` again. What only the leader reports loses `instance` for the same reason.
# Ages are written as minutes * 60: the tests shorten them by that form.
groups:
  - name: carillon-cluster
    rules:
      # Also fires if no node can be scraped; in a job of another name only while one can.
      - alert: CarillonNoLeader
        expr: |
          count by (job) (up{job=~"carillon.*"} or carillon_ready) unless on (job) carillon_ready == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: no node leads or reaches a leader, so nothing is accepted or fired"
          runbook: docs/operate/alarms.md#carillonnoleader

      # Without a leader no node is ready, which CarillonNoLeader says once for all of them.
      - alert: CarillonNodeDown
        expr: |
          up{job=~"carillon.*"} == 0
          or (carillon_ready == 0 and on (job) max_over_time(carillon_ready[2m]) == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} does not answer, or is cut off from the leader"
          runbook: docs/operate/alarms.md#carillonnodedown

      - alert: CarillonNoVoterToSpare
        expr: |
          min by (job) (
            last_over_time(carillon_voters_tolerated[2m]) and last_over_time(carillon_voters[2m]) > 1
          ) == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: the loss of one more voter stops the cluster"
          runbook: docs/operate/alarms.md#carillonnovotertospare

      # A rolling restart of five nodes changes the leader five times at most.
      - alert: CarillonFrequentElections
        expr: |
          max by (job) (increase(carillon_leader_changes_total[15m])) > 6
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: the leader changed {{ $value | printf "%.0f" }} times in 15 minutes'
          runbook: docs/operate/alarms.md#carillonfrequentelections

      # The member lacks more than the last minute's entries, so no number has to fit the load.
      - alert: CarillonMemberLags
        expr: |
          max by (job, member) (
            last_over_time(carillon_member_lag_entries[2m]) and last_over_time(carillon_member_up[2m]) == 1
          )
          > on (job) group_left ()
          max by (job) (last_over_time(carillon_commit_index[2m]))
            - max by (job) (last_over_time(carillon_commit_index[2m] offset 1m))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.member }} answers, but is more than a minute behind"
          runbook: docs/operate/alarms.md#carillonmemberlags

      # Only methods that have durations count: streams and long polls end at each election, or by their
      # deadlines. A burst counts for the 5 minutes of the range, which is less than `for`.
      - alert: CarillonCallsFail
        expr: |
          sum by (job) (
            rate(carillon_calls_total{code=~"UNAVAILABLE|DEADLINE_EXCEEDED|INTERNAL|UNKNOWN|DATA_LOSS"}[5m])
            and on (job, method)
            last_over_time(carillon_call_duration_seconds_count{method!~"PeerService.*"}[2m])
          )
          / sum by (job) (rate(carillon_calls_total{method!~"PeerService.*"}[5m])) > 0.05
        for: 7m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: {{ $value | humanizePercentage }} of the calls fail in the cluster"
          runbook: docs/operate/alarms.md#carilloncallsfail

      - alert: CarillonMixedVersions
        expr: |
          count by (job) (
            count by (job, version, machine_version) (last_over_time(carillon_build_info[2m]))
          ) > 1
        for: 4h
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.job }}: the nodes run {{ $value }} different releases"
          runbook: docs/operate/alarms.md#carillonmixedversions

  - name: carillon-node
    rules:
      # A sync that hangs never reaches the histogram.
      - alert: CarillonSlowSyncs
        expr: |
          histogram_quantile(0.9, rate(carillon_log_sync_duration_seconds_bucket[5m])) > 0.25
          or last_over_time(carillon_log_sync_pending_seconds[2m]) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: a sync takes {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          runbook: docs/operate/alarms.md#carillonslowsyncs

      - alert: CarillonDiskFillsUp
        expr: |
          last_over_time(carillon_disk_free_bytes[2m])
          < ignoring (mark) 2 * last_over_time(carillon_disk_mark_bytes{mark="low"}[2m])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has {{ $value | humanize1024 }}B free"
          runbook: docs/operate/alarms.md#carillondiskfillsup

      # The maximum, because a full node rises above the mark again with each file that it frees.
      - alert: CarillonDiskFull
        expr: |
          max_over_time(carillon_disk_level[2m]) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: the free space of {{ $labels.instance }} is below disk.low"
          runbook: docs/operate/alarms.md#carillondiskfull

      # Issuers that renew short certificates by themselves do so before the last sixth of the term.
      - alert: CarillonCertificateEnds
        expr: |
          last_over_time(carillon_certificate_end_timestamp_seconds[2m]) - time() < 14 * 86400
          unless
          last_over_time(carillon_certificate_end_timestamp_seconds[2m]) - time() > (
            last_over_time(carillon_certificate_end_timestamp_seconds[2m])
            - last_over_time(carillon_certificate_start_timestamp_seconds[2m])
          ) / 6
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: the {{ $labels.certificate }} certificate of {{ $labels.instance }}
            {{ if gt $value 0.0 }}ends in {{ $value | humanizeDuration }}{{ else }}has ended{{ end }}
          runbook: docs/operate/alarms.md#carilloncertificateends

      - alert: CarillonClockSkew
        expr: |
          max by (job, member) (abs(last_over_time(carillon_member_clock_offset_seconds[2m]))) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the clock of {{ $labels.member }} is {{ $value | humanizeDuration }} off"
          runbook: docs/operate/alarms.md#carillonclockskew

  - name: carillon-work
    rules:
      - alert: CarillonSchedulesLate
        expr: |
          max by (job) (last_over_time(carillon_schedule_overdue_seconds[2m])) > 1 * 60
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: a due time passed {{ $value | humanizeDuration }} ago and has not fired"
          runbook: docs/operate/alarms.md#carillonscheduleslate

      - alert: CarillonNoWorker
        expr: |
          max by (job, queue) (last_over_time(carillon_queue_waiting_executions{reason="no_worker"}[2m])) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: no worker can run {{ $value }} of the executions in {{ $labels.queue }}"
          runbook: docs/operate/alarms.md#carillonnoworker

      # The other reasons are somebody's decision: a pause, a disabled job, a freeze, a delay.
      - alert: CarillonWorkWaits
        expr: |
          max by (job, queue) (
            last_over_time(carillon_queue_oldest_age_seconds{reason=~"no_capacity|job_limit|queue_limit"}[2m])
          ) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: work in {{ $labels.queue }} has waited {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonworkwaits

      # Above 2.5 is three failures: increase() extrapolates, and gives no whole numbers.
      - alert: CarillonExecutionsFail
        expr: |
          sum by (job, job_name) (increase(carillon_executions_total{outcome=~"failed|timeout"}[15m]))
          / sum by (job, job_name) (increase(carillon_executions_total{outcome!="cancelled"}[15m])) > 0.25
          and
          sum by (job, job_name) (increase(carillon_executions_total{outcome=~"failed|timeout"}[15m])) > 2.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: {{ $value | humanizePercentage }} of the executions of {{ $labels.job_name }}
            fail after all their retries
          runbook: docs/operate/alarms.md#carillonexecutionsfail

      # The cluster decides a job's health. A pause is somebody's decision, and raises no alarm.
      - alert: CarillonJobUnhealthy
        expr: |
          max by (job, job_name, state) (last_over_time(carillon_job_unhealthy{reason!="paused"}[2m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the job {{ $labels.job_name }} is {{ $labels.state }}"
          runbook: docs/operate/alarms.md#carillonjobunhealthy

      - alert: CarillonHostAway
        expr: |
          max by (job, host) (last_over_time(carillon_host_away_seconds[2m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.host }} has been away for {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonhostaway

      - alert: CarillonTokenExpires
        expr: |
          max by (job) (last_over_time(carillon_expiring_tokens[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: tokens that expire soon or have just expired: {{ $value }}"
          runbook: docs/operate/alarms.md#carillontokenexpires

      - alert: CarillonIdempotencyKeysFill
        expr: |
          max by (job) (last_over_time(carillon_idempotency_keys[2m]))
          / max by (job) (last_over_time(carillon_max_idempotency_keys[2m])) >= 0.7
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the table of idempotency keys is {{ $value | humanizePercentage }} full"
          runbook: docs/operate/alarms.md#carillonidempotencykeysfill

      - alert: CarillonDeadLetters
        expr: |
          max by (job) (last_over_time(carillon_dead_letters[2m])) > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.job }}: failed executions wait to be requeued or discarded: {{ $value }}"
          runbook: docs/operate/alarms.md#carillondeadletters

  - name: carillon-notices
    rules:
      - alert: CarillonNoticesUndelivered
        expr: max by (job) (last_over_time(carillon_blocked_notice_age_seconds[2m])) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: a notice has been undelivered for {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonnoticesundelivered

  - name: carillon-consumers
    rules:
      # The cluster decides which consumers are lagging. The age is only the value for the summary.
      - alert: CarillonConsumerLags
        expr: |
          max by (job, consumer) (last_over_time(carillon_consumer_oldest_age_seconds[2m]))
          and max by (job, consumer) (last_over_time(carillon_consumer_lagging[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: an event has waited {{ $value | humanizeDuration }} for {{ $labels.consumer }}"
          runbook: docs/operate/alarms.md#carillonconsumerlags

      # Half of the event's time is over. The times of (other) may be those of different consumers.
      - alert: CarillonConsumerNearsCut
        expr: |
          min by (job, consumer) (last_over_time(carillon_consumer_time_to_cut_seconds[2m]))
          < max by (job, consumer) (last_over_time(carillon_consumer_oldest_age_seconds[2m]))
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.consumer }} loses events in {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonconsumernearscut

      # The total moves with the leadership, and increase() would miss a loss during the move.
      - alert: CarillonConsumerLosesEvents
        expr: |
          min by (job, consumer) (last_over_time(carillon_consumer_lost_events[2m]))
          - min by (job, consumer) (min_over_time(carillon_consumer_lost_events[10m])) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: retention removed events that {{ $labels.consumer }} still needed: {{ $value }}"
          runbook: docs/operate/alarms.md#carillonconsumerlosesevents

      - alert: CarillonConsumerDeadLetters
        expr: |
          max by (job, consumer) (last_over_time(carillon_consumer_dead_letters[2m])) > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.job }}: events of {{ $labels.consumer }} wait to be requeued or discarded: {{ $value }}"
          runbook: docs/operate/alarms.md#carillonconsumerdeadletters

# Prometheus alerting rules for Carillon. docs/operate/alarms.md is the runbook for each alarm.
# `runbook_url` leads to that page in the console that the external label `carillon_console` names.
#
# Scrape each cluster as a separate `job` whose name begins with "carillon", at least every 30 s.
#
# Gauges are read through last_over_time(…[2m]), so that a failed scrape or an election neither resolves
# an alarm nor restarts its `for` timer. For the same reason, the rules drop the `instance` label from
# metrics that only the leader reports. Write ages as MINUTES * 60, because the tests look for that form
# to shorten them.
groups:
  - name: carillon-cluster
    rules:
      # An impaired leader stays in office only if no healthier voter can take over.
      - alert: CarillonNoProgress
        expr: |
          (
            last_over_time(carillon_stall_seconds[2m]) > 0
            or (last_over_time(carillon_impaired[2m]) == 1 and last_over_time(carillon_is_leader[2m]) == 1)
          )
          unless on (job) (carillon_is_leader == 1 and carillon_ready == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: the leader {{ $labels.instance }} is running, but is not making progress"
          runbook: docs/operate/alarms.md#carillonnoprogress
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnoprogress'

      # Uses the maximum, because a failing disk completes an operation now and then.
      - alert: CarillonNodeImpaired
        expr: |
          max by (job, member, cause) (max_over_time(carillon_member_impaired[2m])) == 1
        for: 4m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: node {{ $labels.member }} is impaired (cause: {{ $labels.cause }})"
          runbook: docs/operate/alarms.md#carillonnodeimpaired
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnodeimpaired'

      # Also fires if no node can be scraped, provided that the job's name begins with "carillon".
      - alert: CarillonNoLeader
        expr: |
          count by (job) (up{job=~"carillon.*"} or carillon_ready) unless on (job) carillon_ready == 1
          unless on (job) ALERTS{alertname="CarillonNoProgress", alertstate="firing"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: the cluster has no reachable leader, so it cannot accept or start work"
          runbook: docs/operate/alarms.md#carillonnoleader
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnoleader'

      # When there is no leader, no node is ready. CarillonNoLeader reports that case once per cluster.
      - alert: CarillonNodeDown
        expr: |
          up{job=~"carillon.*"} == 0
          or (
            carillon_ready == 0 and on (job) max_over_time(carillon_ready[2m]) == 1
            unless max_over_time(carillon_impaired[2m]) == 1
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: node {{ $labels.instance }} is down or not ready"
          runbook: docs/operate/alarms.md#carillonnodedown
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnodedown'

      - alert: CarillonNoVoterToSpare
        expr: |
          min by (job) (
            last_over_time(carillon_voters_tolerated[2m]) and last_over_time(carillon_voters[2m]) > 1
          ) == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: no redundancy, so the cluster will stop if one more voter fails"
          runbook: docs/operate/alarms.md#carillonnovotertospare
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnovotertospare'

      # A rolling restart of five nodes causes at most five leader changes.
      - alert: CarillonFrequentElections
        expr: |
          max by (job) (increase(carillon_leader_changes_total[15m])) > 6
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: the leader changed {{ $value | printf "%.0f" }} times in 15 minutes'
          runbook: docs/operate/alarms.md#carillonfrequentelections
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonfrequentelections'

      # Compares the lag with the entries committed in the last minute, so the rule works at any load.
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
          summary: "{{ $labels.job }}: member {{ $labels.member }} is more than a minute behind the leader"
          runbook: docs/operate/alarms.md#carillonmemberlags
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonmemberlags'

      # Counts only methods that have a duration metric, because streams and long polls normally end at an
      # election or at their deadline. A single burst of errors stays in the range for 5 minutes, which is
      # shorter than `for`, so it does not fire the alarm.
      - alert: CarillonCallsFail
        expr: |
          sum by (job) (
            rate(carillon_calls_total{code=~"UNAVAILABLE|DEADLINE_EXCEEDED|INTERNAL|UNKNOWN|DATA_LOSS"}[5m])
            and on (job, method)
            last_over_time(carillon_call_duration_seconds_count{method!~"PeerService.*"}[2m])
          )
          / sum by (job) (rate(carillon_calls_total{method!~"PeerService.*|.*GetEndpoints"}[5m])) > 0.05
        for: 7m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: {{ $value | humanizePercentage }} of API calls are failing"
          runbook: docs/operate/alarms.md#carilloncallsfail
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carilloncallsfail'

      - alert: CarillonMixedVersions
        expr: |
          count by (job) (
            count by (job, version, machine_version) (last_over_time(carillon_build_info[2m]))
          ) > 1
        for: 4h
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.job }}: the nodes are running {{ $value }} different releases"
          runbook: docs/operate/alarms.md#carillonmixedversions
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonmixedversions'

  - name: carillon-node
    rules:
      # The second condition catches a sync that hangs, which is never recorded in the histogram.
      - alert: CarillonSlowSyncs
        expr: |
          histogram_quantile(0.9, rate(carillon_log_sync_duration_seconds_bucket[5m])) > 0.25
          or last_over_time(carillon_log_sync_pending_seconds[2m]) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: disk syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonslowsyncs
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonslowsyncs'

      - alert: CarillonDiskFillsUp
        expr: |
          last_over_time(carillon_disk_free_bytes[2m])
          < ignoring (mark) 2 * last_over_time(carillon_disk_mark_bytes{mark="low"}[2m])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has only {{ $value | humanize1024 }}B of disk space left"
          runbook: docs/operate/alarms.md#carillondiskfillsup
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillondiskfillsup'

      # Uses the maximum, because a full node briefly rises above the threshold whenever it deletes a file.
      - alert: CarillonDiskFull
        expr: |
          max_over_time(carillon_disk_level[2m]) > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: free disk space on {{ $labels.instance }} is below the disk.low threshold"
          runbook: docs/operate/alarms.md#carillondiskfull
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillondiskfull'

      # Short-lived certificates are renewed automatically before the last sixth of their lifetime, so the
      # rule ignores them until then.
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
            {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}
          runbook: docs/operate/alarms.md#carilloncertificateends
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carilloncertificateends'

      - alert: CarillonClockJumped
        expr: abs(carillon_clock_error_seconds) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.job }}: the cluster's time and the clock of {{ $labels.instance }} differ by
            {{ $value | humanizeDuration }}
          runbook: docs/operate/alarms.md#carillonclockjumped
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonclockjumped'

      - alert: CarillonClockSkew
        expr: |
          max by (job, member) (abs(last_over_time(carillon_member_clock_offset_seconds[2m]))) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the clock of {{ $labels.member }} is off by {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonclockskew
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonclockskew'

  - name: carillon-work
    rules:
      - alert: CarillonSchedulesLate
        expr: |
          max by (job) (last_over_time(carillon_schedule_overdue_seconds[2m])) > 1 * 60
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: a scheduled run is overdue by {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonscheduleslate
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonscheduleslate'

      - alert: CarillonNoWorker
        expr: |
          max by (job, queue) (last_over_time(carillon_queue_waiting_executions{reason="no_worker"}[2m])) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: no worker can run {{ $value }} of the executions in queue {{ $labels.queue }}"
          runbook: docs/operate/alarms.md#carillonnoworker
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnoworker'

      # The other reasons for waiting are deliberate: a pause, a disabled job, a freeze or a delay.
      - alert: CarillonWorkWaits
        expr: |
          max by (job, queue) (
            last_over_time(carillon_queue_oldest_age_seconds{reason=~"no_capacity|job_limit|queue_limit"}[2m])
          ) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: an execution in queue {{ $labels.queue }} has been waiting for
            {{ $value | humanizeDuration }}
          runbook: docs/operate/alarms.md#carillonworkwaits
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonworkwaits'

      # "> 2.5" means at least three failures, because increase() extrapolates and returns fractions.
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
            {{ $labels.job }}: {{ $value | humanizePercentage }} of the executions of job {{ $labels.job_name }}
            failed after all retries
          runbook: docs/operate/alarms.md#carillonexecutionsfail
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonexecutionsfail'

      # The cluster computes each job's health. A pause is deliberate, so it does not raise an alarm.
      - alert: CarillonJobUnhealthy
        expr: |
          max by (job, job_name, state) (last_over_time(carillon_job_unhealthy{reason!="paused"}[2m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: job {{ $labels.job_name }} is {{ $labels.state }}"
          runbook: docs/operate/alarms.md#carillonjobunhealthy
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonjobunhealthy'

      - alert: CarillonHostAway
        expr: |
          max by (job, host) (last_over_time(carillon_host_away_seconds[2m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: host {{ $labels.host }} has had no worker for {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonhostaway
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonhostaway'

      - alert: CarillonTokenExpires
        expr: |
          max by (job) (last_over_time(carillon_expiring_tokens[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: access tokens that expire soon or expired recently: {{ $value }}"
          runbook: docs/operate/alarms.md#carillontokenexpires
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillontokenexpires'

      - alert: CarillonLogBucketFails
        expr: |
          max by (job) (last_over_time(carillon_failing_log_buckets[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: log buckets in which uploads or deletions fail: {{ $value }}"
          runbook: docs/operate/alarms.md#carillonlogbucketfails
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonlogbucketfails'

      - alert: CarillonOverloaded
        expr: |
          sum by (job) (rate(carillon_overload_rejections_total[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the cluster is overloaded and rejects {{ $value | humanize }} calls per second"
          runbook: docs/operate/alarms.md#carillonoverloaded
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonoverloaded'

      - alert: CarillonIdempotencyKeysFill
        expr: |
          max by (job) (last_over_time(carillon_idempotency_keys[2m]))
          / max by (job) (last_over_time(carillon_max_idempotency_keys[2m])) >= 0.7
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: the idempotency key table is {{ $value | humanizePercentage }} full"
          runbook: docs/operate/alarms.md#carillonidempotencykeysfill
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonidempotencykeysfill'

      - alert: CarillonDeadLetters
        expr: |
          max by (job) (last_over_time(carillon_dead_letters[2m])) > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.job }}: failed executions waiting to be requeued or discarded: {{ $value }}"
          runbook: docs/operate/alarms.md#carillondeadletters
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillondeadletters'

  - name: carillon-notices
    rules:
      - alert: CarillonNoticesUndelivered
        expr: max by (job) (last_over_time(carillon_blocked_notice_age_seconds[2m])) > 10 * 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: a notification has been undelivered for {{ $value | humanizeDuration }}"
          runbook: docs/operate/alarms.md#carillonnoticesundelivered
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonnoticesundelivered'

  - name: carillon-consumers
    rules:
      # The cluster decides which consumers are lagging. The age only supplies the value in the summary.
      - alert: CarillonConsumerLags
        expr: |
          max by (job, consumer) (last_over_time(carillon_consumer_oldest_age_seconds[2m]))
          and max by (job, consumer) (last_over_time(carillon_consumer_lagging[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: consumer {{ $labels.consumer }} is {{ $value | humanizeDuration }} behind"
          runbook: docs/operate/alarms.md#carillonconsumerlags
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonconsumerlags'

      # Fires when the oldest pending event is halfway to deletion. In the "(other)" series, the two values
      # may come from different consumers.
      - alert: CarillonConsumerNearsCut
        expr: |
          min by (job, consumer) (last_over_time(carillon_consumer_time_to_cut_seconds[2m]))
          < max by (job, consumer) (last_over_time(carillon_consumer_oldest_age_seconds[2m]))
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: consumer {{ $labels.consumer }} will start losing events in
            {{ $value | humanizeDuration }}
          runbook: docs/operate/alarms.md#carillonconsumernearscut
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonconsumernearscut'

      # Only the leader reports this total, so increase() would miss events lost during a leader change.
      - alert: CarillonConsumerLosesEvents
        expr: |
          min by (job, consumer) (last_over_time(carillon_consumer_lost_events[2m]))
          - min by (job, consumer) (min_over_time(carillon_consumer_lost_events[10m])) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }}: events deleted before consumer {{ $labels.consumer }} processed them: {{ $value }}"
          runbook: docs/operate/alarms.md#carillonconsumerlosesevents
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonconsumerlosesevents'

      - alert: CarillonConsumerDeadLetters
        expr: |
          max by (job, consumer) (last_over_time(carillon_consumer_dead_letters[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: failed events of consumer {{ $labels.consumer }} waiting to be requeued or
            discarded: {{ $value }}
          runbook: docs/operate/alarms.md#carillonconsumerdeadletters
          runbook_url: '{{ or $externalLabels.carillon_console "http://127.0.0.1:7680" }}/docs/operate/alarms.html#carillonconsumerdeadletters'

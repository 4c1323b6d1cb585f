# Edge cases of the rules at their real durations, for `promtool test rules`. A series has one value per
# minute. `1x9` is ten values, `_` is a failed scrape, and `stale` marks a series that has disappeared.
rule_files: [../../../cluster/monitoring/alarms.yml]
evaluation_interval: 30s
tests:
  - name: one cluster's leader does not hide that another has none
    interval: 1m
    input_series:
      - {series: 'up{job="carillon-a", instance="a1"}', values: 1x9}
      - {series: 'carillon_ready{job="carillon-a", instance="a1"}', values: 1x9}
      - {series: 'up{job="carillon-b", instance="b1"}', values: 1x9}
      - {series: 'carillon_ready{job="carillon-b", instance="b1"}', values: 1 0x8}
      - {series: 'up{job="database", instance="d1"}', values: 0x9}
    promql_expr_test:
      - {eval_time: 2m, expr: &firing 'count without (alertstate, severity) (ALERTS{alertstate="firing"})'}
      - eval_time: 9m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonNoLeader", job="carillon-b"}', value: 1}]

  - name: a leader that is stalled or impaired is not called missing or down
    interval: 1m
    input_series:
      - {series: 'carillon_ready{job="carillon-a", instance="a1"}', values: 1 0x8}
      - {series: 'carillon_stall_seconds{job="carillon-a", instance="a1"}', values: 0+60x9}
      - {series: 'carillon_ready{job="carillon-b", instance="b1"}', values: 1 0x8}
      - {series: 'carillon_is_leader{job="carillon-b", instance="b1"}', values: 1x9}
      - {series: 'carillon_impaired{job="carillon-b", instance="b1"}', values: 0 1x8}
    promql_expr_test:
      - eval_time: 9m
        expr: count without (alertstate, severity) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        exp_samples:
          - {labels: '{alertname="CarillonNoProgress", job="carillon-a", instance="a1"}', value: 1}
          - {labels: '{alertname="CarillonNoProgress", job="carillon-b", instance="b1"}', value: 1}

  - name: an impaired follower fires one alarm, and a leader that is replaced after a stall fires none
    interval: 1m
    input_series:
      - {series: 'carillon_ready{job="carillon", instance="n1"}', values: 1x9}
      - {series: 'carillon_is_leader{job="carillon", instance="n1"}', values: 0 1x8}
      - {series: 'carillon_ready{job="carillon", instance="n2"}', values: 0x9}
      - {series: 'carillon_impaired{job="carillon", instance="n2"}', values: 1x9}
      - {series: 'carillon_member_impaired{job="carillon", instance="n1", member="n2", cause="log_sync"}', values: 1x9}
      - {series: 'carillon_member_impaired{job="carillon", instance="n2", member="n2", cause="log_sync"}', values: 1x9}
      - {series: 'carillon_stall_seconds{job="carillon", instance="n3"}', values: 6 stale}
      - {series: 'carillon_member_impaired{job="carillon", member="n3", cause="event_loop"}', values: 1 stale}
    promql_expr_test:
      - eval_time: 9m
        expr: count without (alertstate, severity) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        exp_samples:
          - {labels: '{alertname="CarillonNodeImpaired", job="carillon", member="n2", cause="log_sync"}', value: 1}

  - name: a cluster that was never scraped
    interval: 1m
    input_series:
      - {series: 'up{job="carillon", instance="n1"}', values: 0x3}
    promql_expr_test:
      - eval_time: 3m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonNoLeader", job="carillon"}', value: 1}]

  - name: a node that alternates between down and partitioned fires one alarm, and a restart fires none
    interval: 1m
    input_series:
      - {series: 'carillon_ready{job="carillon", instance="n1"}', values: 1x6}
      - {series: 'up{job="carillon", instance="n2"}', values: 1 0 0 1 1 0 1}
      - {series: 'carillon_ready{job="carillon", instance="n2"}', values: 1 stale _ 0 0 stale 0}
      - {series: 'up{job="carillon", instance="n3"}', values: 1 0 0 0 1 1 1}
      - {series: 'carillon_ready{job="carillon", instance="n3"}', values: 1 stale _ _ 0 1 1}
    promql_expr_test:
      - eval_time: 6m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonNodeDown", job="carillon", instance="n2"}', value: 1}]

  - name: a minute without a leader neither restarts nor resolves an alarm
    interval: 1m
    input_series:
      - {series: 'carillon_voters{job="carillon", instance="n1"}', values: &n1 3x4 stale _x7 3x3}
      - {series: 'carillon_voters{job="carillon", instance="n2"}', values: &n2 _x6 3x5 stale}
      - {series: 'carillon_voters_tolerated{job="carillon", instance="n1"}', values: 0x4 stale _x7 0x3}
      - {series: 'carillon_voters_tolerated{job="carillon", instance="n2"}', values: _x6 0x5 stale}
      - {series: 'carillon_dead_letters{job="carillon", instance="n1"}', values: *n1}
      - {series: 'carillon_dead_letters{job="carillon", instance="n2"}', values: *n2}
      - series: 'carillon_queue_waiting_executions{job="carillon", instance="n1", queue="q", reason="no_worker"}'
        values: *n1
      - series: 'carillon_queue_waiting_executions{job="carillon", instance="n2", queue="q", reason="no_worker"}'
        values: *n2
      - {series: 'carillon_member_clock_offset_seconds{job="carillon", instance="n1", member="n3"}', values: *n1}
      - {series: 'carillon_member_clock_offset_seconds{job="carillon", instance="n2", member="n3"}', values: *n2}
    promql_expr_test:
      # Counts the evaluations in which each alarm has fired since its `for` elapsed.
      - eval_time: 16m
        expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        exp_samples:
          - {labels: '{alertname="CarillonClockSkew"}', value: 23}
          - {labels: '{alertname="CarillonNoVoterToSpare"}', value: 13}
          - {labels: '{alertname="CarillonNoWorker"}', value: 13}
          - {labels: '{alertname="CarillonDeadLetters"}', value: 3}

  - name: neither a single node nor five nodes with one down count as having lost redundancy
    interval: 1m
    input_series:
      - {series: 'carillon_voters{job="carillon-one"}', values: 1x20}
      - {series: 'carillon_voters_tolerated{job="carillon-one"}', values: 0x20}
      - {series: 'carillon_voters{job="carillon-five"}', values: 5x20}
      - {series: 'carillon_voters_tolerated{job="carillon-five"}', values: 1x20}
    promql_expr_test:
      - &never {eval_time: 20m, expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])'}

  - name: a rolling upgrade of five nodes
    interval: 1m
    input_series:
      - {series: 'carillon_leader_changes_total{job="carillon", instance="n1"}', values: 0 0 1 2 3 4 5x14}
      - {series: 'carillon_leader_changes_total{job="carillon", instance="n2"}', values: 40 40 41 42 0 1 2x14}
      - {series: 'carillon_build_info{job="carillon", instance="n1", version="2"}', values: 1x20}
      - {series: 'carillon_build_info{job="carillon", instance="n2", version="1"}', values: 1x20}
    promql_expr_test: [*never]

  - name: lag is time behind the leader, at any load
    interval: 1m
    input_series:
      - {series: 'carillon_commit_index{job="carillon-busy", instance="n1"}', values: 0+600000x9}
      - {series: 'carillon_member_lag_entries{job="carillon-busy", instance="n1", member="n2"}', values: 20000x9}
      - {series: 'carillon_member_up{job="carillon-busy", instance="n1", member="n2"}', values: 1x9}
      - {series: 'carillon_commit_index{job="carillon-calm", instance="n1"}', values: 100+1x9}
      - {series: 'carillon_member_lag_entries{job="carillon-calm", instance="n1", member="n2"}', values: 0+1x9}
      - {series: 'carillon_member_up{job="carillon-calm", instance="n1", member="n2"}', values: 1x9}
      - {series: 'carillon_member_lag_entries{job="carillon-calm", instance="n1", member="n3"}', values: 0+1x9}
      - {series: 'carillon_member_up{job="carillon-calm", instance="n1", member="n3"}', values: 0x9}
    promql_expr_test:
      - eval_time: 9m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonMemberLags", job="carillon-calm", member="n2"}', value: 1}]

  - name: a sync that hangs, and syncs that are all slow but never take a second
    interval: 1m
    input_series:
      - {series: 'carillon_log_sync_pending_seconds{job="carillon", instance="n1"}', values: 0+60x12}
      - {series: 'carillon_log_sync_duration_seconds_bucket{job="carillon", instance="n1", le="0.25"}', values: 9x12}
      - {series: 'carillon_log_sync_duration_seconds_bucket{job="carillon", instance="n1", le="+Inf"}', values: 9x12}
      - {series: 'carillon_log_sync_duration_seconds_bucket{job="carillon", instance="n2", le="0.25"}', values: 0x12}
      - {series: 'carillon_log_sync_duration_seconds_bucket{job="carillon", instance="n2", le="0.5"}', values: 0+9x12}
      - {series: 'carillon_log_sync_duration_seconds_bucket{job="carillon", instance="n2", le="+Inf"}', values: 0+9x12}
    promql_expr_test:
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="CarillonSlowSyncs", job="carillon", instance="n1"}', value: 1}
          - {labels: '{alertname="CarillonSlowSyncs", job="carillon", instance="n2"}', value: 1}

  - name: one burst of failed calls, the mistakes of clients, long polls, and a node that waits to join
    interval: 1m
    input_series:
      - {series: 'carillon_call_duration_seconds_count{job="carillon", method="Get"}', values: 1x20}
      - {series: 'carillon_calls_total{job="carillon", method="Get", code="OK"}', values: 0+10x20}
      - {series: 'carillon_calls_total{job="carillon", method="Get", code="UNAVAILABLE"}', values: 0x2 900x17}
      - {series: 'carillon_calls_total{job="carillon", method="Get", code="NOT_FOUND"}', values: 0+99x20}
      - {series: 'carillon_calls_total{job="carillon", method="Get", code="RESOURCE_EXHAUSTED"}', values: 0+99x20}
      - {series: 'carillon_calls_total{job="carillon", method="Await", code="DEADLINE_EXCEEDED"}', values: 0+99x20}
      - {series: 'carillon_call_duration_seconds_count{job="carillon", method="PeerService.Join"}', values: 1x20}
      - series: 'carillon_calls_total{job="carillon", method="PeerService.Join", code="UNAVAILABLE"}'
        values: 0+99x20
    promql_expr_test: [*never]

  - name: two failures, and a few among many
    interval: 1m
    input_series:
      - {series: 'carillon_executions_total{job="carillon", job_name="rare", outcome="failed"}', values: 0x4 1 2x14}
      - {series: 'carillon_executions_total{job="carillon", job_name="busy", outcome="failed"}', values: 0+1x20}
      - {series: 'carillon_executions_total{job="carillon", job_name="busy", outcome="completed"}', values: 0+9x20}
    promql_expr_test: [*never]

  - name: failures add up across leaders and outcomes
    interval: 1m
    input_series:
      - series: 'carillon_executions_total{job="carillon", instance="n1", job_name="report", outcome="failed"}'
        values: 0 1 2 stale _ 0x4
      - series: 'carillon_executions_total{job="carillon", instance="n2", job_name="report", outcome="timeout"}'
        values: 0x3 1x5
    promql_expr_test:
      - eval_time: 9m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonExecutionsFail", job="carillon", job_name="report"}', value: 1}]

  - name: old work that drains within two minutes after its queue is resumed
    interval: 1m
    input_series:
      - series: 'carillon_queue_oldest_age_seconds{job="carillon", queue="q", reason="queue_paused"}'
        values: 9000+60x9 stale
      - series: 'carillon_queue_oldest_age_seconds{job="carillon", queue="q", reason="no_capacity"}'
        values: _x10 9600 9660 stale
      - {series: 'carillon_queue_oldest_age_seconds{job="carillon", queue="q", reason="frozen"}', values: 9000x20}
    promql_expr_test: [*never]

  - name: a disk that hovers at the mark
    interval: 1m
    input_series:
      - {series: 'carillon_disk_level{job="carillon", instance="n1"}', values: 1 0 1 0 1}
    promql_expr_test:
      - eval_time: 3m30s
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonDiskFull", job="carillon", instance="n1"}', value: 1}]

  - name: a cluster without a leader is detected under the job name that pod annotations produce
    interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods", instance="p1"}', values: 1x9}
      - {series: 'carillon_ready{job="kubernetes-pods", instance="p1"}', values: 0x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: [{labels: '{alertname="CarillonNoLeader", job="kubernetes-pods"}', value: 1}]

  # Time starts at 0, and a day has 86400 s. Older releases do not report the start of validity.
  - name: a short-lived certificate fires in the last sixth of its lifetime, and others 14 days ahead
    interval: 1m
    input_series:
      - {series: 'carillon_certificate_start_timestamp_seconds{instance="third"}', values: -115200+0x9}
      - {series: 'carillon_certificate_end_timestamp_seconds{instance="third"}', values: 57600x9}
      - {series: 'carillon_certificate_start_timestamp_seconds{instance="eighth"}', values: -151200+0x9}
      - {series: 'carillon_certificate_end_timestamp_seconds{instance="eighth"}', values: 21600x9}
      - {series: 'carillon_certificate_start_timestamp_seconds{instance="15 days"}', values: -30000000+0x9}
      - {series: 'carillon_certificate_end_timestamp_seconds{instance="15 days"}', values: 1296000x9}
      - {series: 'carillon_certificate_start_timestamp_seconds{instance="13 days"}', values: -30000000+0x9}
      - {series: 'carillon_certificate_end_timestamp_seconds{instance="13 days"}', values: 1123200x9}
      - {series: 'carillon_certificate_end_timestamp_seconds{instance="older"}', values: 1123200x9}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="CarillonCertificateEnds", alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{instance="eighth"}', value: 1}
          - {labels: '{instance="13 days"}', value: 1}
          - {labels: '{instance="older"}', value: 1}

  - name: the alarm of an expired certificate names the certificate
    interval: 1m
    input_series:
      - series: 'carillon_certificate_end_timestamp_seconds{job="j", instance="a1", certificate="console"}'
        values: 60x9
    alert_rule_test:
      - alertname: CarillonCertificateEnds
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: a1, certificate: console}
            exp_annotations:
              summary: "j: the console certificate of a1 has expired"
              runbook: docs/operate/alarms.md#carilloncertificateends
              runbook_url: http://127.0.0.1:7680/docs/operate/alarms.html#carilloncertificateends

  - name: keys that pass 70 % across a change of leader, and keys that stay below
    interval: 1m
    input_series:
      - {series: 'carillon_idempotency_keys{job="carillon-a", instance="n1"}', values: 69 70x2 stale}
      - {series: 'carillon_max_idempotency_keys{job="carillon-a", instance="n1"}', values: 100x3 stale}
      - {series: 'carillon_idempotency_keys{job="carillon-a", instance="n2"}', values: _x5 71x3}
      - {series: 'carillon_max_idempotency_keys{job="carillon-a", instance="n2"}', values: _x5 100x3}
      - {series: 'carillon_idempotency_keys{job="carillon-b", instance="n1"}', values: 69x8}
      - {series: 'carillon_max_idempotency_keys{job="carillon-b", instance="n1"}', values: 100x8}
    promql_expr_test:
      - {eval_time: 5m30s, expr: *firing}
      - eval_time: 6m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonIdempotencyKeysFill", job="carillon-a"}', value: 1}]

  - name: a consumer that lags across a change of leader, and one whose old events are within its limit
    interval: 1m
    input_series:
      - {series: 'carillon_consumer_oldest_age_seconds{consumer="stands", instance="n1"}', values: 600+60x3 stale}
      - {series: 'carillon_consumer_oldest_age_seconds{consumer="stands", instance="n2"}', values: _x5 900+60x3}
      - {series: 'carillon_consumer_lagging{consumer="stands", instance="n1"}', values: 0 1x2 stale}
      - {series: 'carillon_consumer_lagging{consumer="stands", instance="n2"}', values: _x5 1x3}
      - {series: 'carillon_consumer_oldest_age_seconds{consumer="nightly", instance="n1"}', values: 900+60x8}
      - {series: 'carillon_consumer_lagging{consumer="nightly", instance="n1"}', values: 0x8}
    promql_expr_test:
      - {eval_time: 5m30s, expr: *firing}
      - eval_time: 6m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonConsumerLags", consumer="stands"}', value: 1}]

  - name: a job that stays overdue for changing reasons, one that recovers, and one that is paused
    interval: 1m
    input_series:
      - {series: 'carillon_job_unhealthy{job_name="a", state="overdue", reason="runs_skipped"}', values: 1x4 stale}
      - {series: 'carillon_job_unhealthy{job_name="a", state="overdue", reason="running_too_long"}', values: _x5 1x6}
      - {series: 'carillon_job_unhealthy{job_name="b", state="failing", reason="last_run_failed"}', values: 1x5 stale}
      - {series: 'carillon_job_unhealthy{job_name="c", state="stuck", reason="paused"}', values: 1x11}
    promql_expr_test:
      - {eval_time: 9m30s, expr: *firing}
      - eval_time: 10m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonJobUnhealthy", job_name="a", state="overdue"}', value: 1}]

  - name: a host that stays away, and one that reboots
    interval: 1m
    input_series:
      - {series: 'carillon_host_away_seconds{host="dead"}', values: 0+60x11}
      - {series: 'carillon_host_away_seconds{host="rebooting"}', values: 0+60x6 stale}
    promql_expr_test:
      - eval_time: 10m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonHostAway", host="dead"}', value: 1}]

  - name: a pause does not hide that half of an event's retention is over
    interval: 1m
    input_series:
      - {series: 'carillon_consumer_oldest_age_seconds{consumer="a", instance="n1"}', values: 3600+60x5 0}
      - {series: 'carillon_consumer_time_to_cut_seconds{consumer="a", instance="n1"}', values: 3600-60x5 stale}
      - {series: 'carillon_consumer_paused{consumer="a", instance="n1"}', values: 1x6}
    promql_expr_test:
      - {eval_time: 3m30s, expr: *firing}
      - eval_time: 4m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonConsumerNearsCut", consumer="a"}', value: 1}]
      - {eval_time: 6m, expr: *firing}

  - name: a loss during a leader change fires, but a total that only moves to another node or resets does not
    interval: 1m
    input_series:
      - {series: 'carillon_consumer_lost_events{consumer="loses", instance="n1"}', values: 5x2 stale}
      - {series: 'carillon_consumer_lost_events{consumer="loses", instance="n2"}', values: _x3 6x12}
      - {series: 'carillon_consumer_lost_events{consumer="moves", instance="n1"}', values: 5x2 stale}
      - {series: 'carillon_consumer_lost_events{consumer="moves", instance="n2"}', values: _x3 5x12}
      - {series: 'carillon_consumer_lost_events{consumer="recreated", instance="n1"}', values: 5x2 stale}
      - {series: 'carillon_consumer_lost_events{consumer="recreated", instance="n2"}', values: _x3 0x12}
    promql_expr_test:
      - {eval_time: 4m, expr: *firing}
      - eval_time: 6m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonConsumerLosesEvents", consumer="loses"}', value: 1}]
      - {eval_time: 13m, expr: *firing}

  - name: a notification recipient that stays unreachable
    interval: 1m
    input_series:
      - {series: 'carillon_blocked_notice_age_seconds{instance="n1"}', values: 0+60x20}
    promql_expr_test:
      - {eval_time: 15m30s, expr: *firing}
      - eval_time: 16m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonNoticesUndelivered"}', value: 1}]

  - name: dead letters of a consumer that stay, and some that are requeued in time
    interval: 1m
    input_series:
      - {series: 'carillon_consumer_dead_letters{consumer="a", instance="n1"}', values: 1x5}
      - {series: 'carillon_consumer_dead_letters{consumer="b", instance="n1"}', values: 1x4 0}
    promql_expr_test:
      - {eval_time: 4m30s, expr: *firing}
      - eval_time: 5m
        expr: *firing
        exp_samples: [{labels: '{alertname="CarillonConsumerDeadLetters", consumer="a"}', value: 1}]

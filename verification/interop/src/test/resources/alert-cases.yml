# Unit tests for docs/prometheus-alerts.yml in promtool's format. AlertRulesTest runs them.
rule_files: [prometheus-alerts.yml]
tests:
  - name: a member is missing for more than a minute, but not during a restart
    interval: 30s
    input_series:
      - series: memberlist_members{instance="alone"}
        values: 3 1 1 1 1
      - series: memberlist_members{instance="restart"}
        values: 3 3 3 2 2
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistMembersMissing
        exp_alerts:
          - exp_labels: {instance: alone, severity: warning}
            exp_annotations: {summary: "alone sees too few members: 1"}

  - name: a failure raises an alert for ten minutes, and a leave raises none
    interval: 1m
    input_series:
      - series: memberlist_node_changes_total{instance="a", change="failed"}
        values: 0 1+0x12
      - series: memberlist_node_changes_total{instance="b", change="left"}
        values: 0 1+0x12
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistMemberFailed
        exp_alerts:
          - exp_labels: {instance: a, change: failed, severity: warning}
            exp_annotations: {summary: a saw a member fail}
      - eval_time: 12m
        alertname: MemberlistMemberFailed

  - name: lasting slowness and blocked UDP raise alerts, and short spells do not
    interval: 1m
    input_series:
      - series: memberlist_health_score{instance="a"}
        values: 3+0x6
      - series: memberlist_health_score{instance="b"}
        values: 0 0 0 0 7 7 7
      - series: memberlist_members_stream_only{instance="a"}
        values: 1+0x6
      - series: memberlist_members_stream_only{instance="b"}
        values: 0 0 0 0 1 1 1
    alert_rule_test:
      - eval_time: 6m
        alertname: MemberlistNodeSlow
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: "a is slowed by CPU load, garbage collection or the network"}
      - eval_time: 6m
        alertname: MemberlistUdpBlocked
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: a reaches some members over TCP only}

  - name: a skipped job and a long vacancy raise alerts, and a change of coordinator does not
    interval: 1m
    input_series:
      - series: memberlist_coordinator_skipped_total{instance="a"}
        values: 0 0 1
      - series: memberlist_coordinator_skipped_total{instance="b"}
        values: 0 0 0
      - series: memberlist_coordinator_vacancy_seconds{instance="a"}
        values: 0 10 70
      - series: memberlist_coordinator_vacancy_seconds{instance="b"}
        values: 0 0 5
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistJobSkipped
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: a saw a scheduled job being skipped; its log names the job}
      - eval_time: 2m
        alertname: MemberlistNoCoordinator
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: a has known of no coordinator for over a minute}

  - name: packets with another key raise an alert, and other damage does not
    interval: 1m
    input_series:
      - series: memberlist_packets_dropped_total{instance="a", reason="decrypt"}
        values: 0+60x2
      - series: memberlist_streams_refused_total{instance="a", reason="decrypt"}
        values: 0+0x2
      - series: memberlist_packets_dropped_total{instance="b", reason="crc"}
        values: 0+60x2
      - series: memberlist_streams_refused_total{instance="b", reason="timeout"}
        values: 0+60x2
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistLabelOrKeyDiffers
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: a refuses a sender with a different label or key; its log names the address

  - name: every loss of messages raises an alert, and their delivery raises none
    interval: 1m
    input_series:
      - series: memberlist_channel_dropped_total{instance="a", reason="expired"}
        values: 0 5 5
      - series: memberlist_broadcasts_dropped_total{instance="b"}
        values: 0 5 5
      - series: memberlist_channel_gaps_total{instance="a", cause="dropped"}
        values: 0 1 1
      - series: memberlist_channel_gaps_total{instance="b", cause="sender_failed"}
        values: 0 1 1
      - series: memberlist_relay_lost_total{instance="a", relay="websocket", reason="unsent"}
        values: 0 1 1
      - series: memberlist_relay_lost_total{instance="b", relay="bus", reason="gap"}
        values: 0 1 1
      - series: memberlist_cluster_events_total{instance="a", outcome="unsent"}
        values: 0 1 1
      - series: memberlist_cluster_events_total{instance="b", outcome="received"}
        values: 0 9 99
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistMessagesDropped
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: a dropped messages that a member had yet to get}
          - exp_labels: {instance: b, severity: warning}
            exp_annotations: {summary: b dropped messages that a member had yet to get}
      - eval_time: 2m
        alertname: MemberlistMessagesMissed
        exp_alerts:
          - exp_labels: {instance: a, cause: dropped, severity: warning}
            exp_annotations: {summary: a has missed messages; its log names the sender}
          - exp_labels: {instance: b, cause: sender_failed, severity: info}
            exp_annotations: {summary: "b may have missed messages: sender_failed"}
      - eval_time: 2m
        alertname: MemberlistRelayedMessagesLost
        exp_alerts:
          - exp_labels: {instance: a, relay: websocket, reason: unsent, severity: warning}
            exp_annotations: {summary: "a lost websocket messages: unsent"}
      - eval_time: 2m
        alertname: MemberlistClusterEventsLost
        exp_alerts:
          - exp_labels: {instance: a, outcome: unsent, severity: warning}
            exp_annotations: {summary: "a lost cluster events: unsent"}

  - name: events without a listener are reported when they begin
    interval: 1m
    input_series:
      - series: memberlist_cluster_events_total{instance="a", outcome="unknown"}
        values: 0x14 1+1x5
      - series: memberlist_cluster_events_total{instance="b", outcome="unknown"}
        values: 0+1x20
    alert_rule_test:
      - eval_time: 20m
        alertname: MemberlistClusterEventsIgnored
        exp_alerts:
          - exp_labels: {instance: a, outcome: unknown, severity: info}
            exp_annotations: {summary: a ignores cluster events; its log names their types}

  - name: a job that has not succeeded raises one alert, and a late one does not
    interval: 1m
    input_series:
      - series: memberlist_job_overdue_seconds{instance="a",job="shop",job_name="billing"}
        values: 840 900 960
      - series: memberlist_job_overdue_seconds{instance="b",job="shop",job_name="billing"}
        values: 840 900 960
      - series: memberlist_job_overdue_seconds{instance="a",job="shop",job_name="mail"}
        values: 0 60 0
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistJobNotSucceeding
        exp_alerts:
          - exp_labels: {job: shop, job_name: billing, severity: warning}
            exp_annotations: {summary: The job billing has not succeeded since it was due}

  - name: an instance that has left reports 0, which neither raises the alert on jobs nor hides it
    interval: 1m
    input_series:
      - series: memberlist_job_overdue_seconds{instance="a",job="shop",job_name="billing"}
        values: 840 900 960
      - series: memberlist_job_overdue_seconds{instance="left",job="shop",job_name="billing"}
        values: 840 0 0
      - series: memberlist_job_overdue_seconds{instance="a",job="shop",job_name="mail"}
        values: 0 0 0
      - series: memberlist_job_overdue_seconds{instance="left",job="shop",job_name="mail"}
        values: 0 0 0
    alert_rule_test:
      - eval_time: 2m
        alertname: MemberlistJobNotSucceeding
        exp_alerts:
          - exp_labels: {job: shop, job_name: billing, severity: warning}
            exp_annotations: {summary: The job billing has not succeeded since it was due}

  - name: listeners that stay behind raise an alert, and a burst does not
    interval: 1m
    input_series:
      - series: memberlist_cluster_events_oldest_seconds{instance="a"}
        values: 0 15 75 135
      - series: memberlist_cluster_events_oldest_seconds{instance="b"}
        values: 0 0 15 2
    alert_rule_test:
      - eval_time: 3m
        alertname: MemberlistListenersBehind
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations: {summary: The listeners of a are more than 10 s behind its cluster events}

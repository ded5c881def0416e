# Alerts for applications that use Memberlist. Add this file to rule_files in prometheus.yml.
groups:
  - name: memberlist
    rules:
      - alert: MemberlistMembersMissing
        # Replace 3 with the smallest number of instances that you run.
        expr: memberlist_members < 3
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees too few members: {{ $value }}"

      - alert: MemberlistMemberFailed
        expr: increase(memberlist_node_changes_total{change="failed"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} saw a member fail"

      - alert: MemberlistJobSkipped
        expr: increase(memberlist_coordinator_skipped_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} saw a scheduled job being skipped; its log names the job"

      - alert: MemberlistJobNotSucceeding
        # An instance whose node has left or stopped reports 0, so the minimum would hide a failure.
        expr: max by (job, job_name) (memberlist_job_overdue_seconds) > 900
        labels:
          severity: warning
        annotations:
          summary: "The job {{ $labels.job_name }} has not succeeded since it was due"

      - alert: MemberlistNoCoordinator
        expr: memberlist_coordinator_vacancy_seconds > 60
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has known of no coordinator for over a minute"

      - alert: MemberlistNodeSlow
        expr: memberlist_health_score > 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is slowed by CPU load, garbage collection or the network"

      - alert: MemberlistUdpBlocked
        expr: memberlist_members_stream_only > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reaches some members over TCP only"

      - alert: MemberlistLabelOrKeyDiffers
        # A new instance is refused at its TCP join. Only one that is already a member sends packets.
        expr: >-
          sum without (reason) (increase(memberlist_streams_refused_total{reason=~"label|decrypt"}[5m])) > 0
          or
          sum without (reason) (increase(memberlist_packets_dropped_total{reason=~"label|decrypt"}[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses a sender with a different label or key; its log names the address"

      - alert: MemberlistMessagesDropped
        expr: >-
          sum without (reason) (increase(memberlist_channel_dropped_total[10m])) > 0
          or
          increase(memberlist_broadcasts_dropped_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} dropped messages that a member had yet to get"

      - alert: MemberlistMessagesMissed
        expr: increase(memberlist_channel_gaps_total{cause="dropped"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has missed messages; its log names the sender"

      - alert: MemberlistMessagesMissed
        # These gaps follow a crash or a restart, and often nothing is missing.
        expr: increase(memberlist_channel_gaps_total{cause!="dropped"}[10m]) > 0
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} may have missed messages: {{ $labels.cause }}"

      - alert: MemberlistRelayedMessagesLost
        # Gaps have the alert MemberlistMessagesMissed.
        expr: increase(memberlist_relay_lost_total{reason!="gap"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lost {{ $labels.relay }} messages: {{ $labels.reason }}"

      - alert: MemberlistListenersBehind
        expr: memberlist_cluster_events_oldest_seconds > 10
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The listeners of {{ $labels.instance }} are more than 10 s behind its cluster events"

      - alert: MemberlistClusterEventsLost
        expr: increase(memberlist_cluster_events_total{outcome=~"unsent|invalid|dropped"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lost cluster events: {{ $labels.outcome }}"

      - alert: MemberlistClusterEventsIgnored
        # Many applications ignore the events of others for good, so only the beginning is reported.
        expr: >-
          memberlist_cluster_events_total{outcome="unknown"} > 0
          unless
          memberlist_cluster_events_total{outcome="unknown"} offset 10m > 0
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} ignores cluster events; its log names their types"

# Alerts for nodes of Barrel P2P: docs/how-to/monitoring.md says what to do for each. rules_test.yml has their tests.
# A minimum over nodes is taken for each namespace, because one job often scrapes several clusters, and a healthy one would hide the others.
groups:
  - name: barrel-p2p-recorded
    rules:
      # No value instead of NaN if there was no handshake: a single NaN would make the average of a day NaN.
      - record: barrel_p2p:dist_auth_duration_seconds:p95_30m
        expr: >-
          histogram_quantile(0.95,
            sum by (job, instance, le) (rate(barrel_p2p_dist_auth_duration_seconds_bucket{outcome="ok"}[30m]))) >= 0

  - name: barrel-p2p
    rules:
      - alert: BarrelP2pAuthFailures
        expr: sum by (job, instance) (rate(barrel_p2p_dist_auth_attempts_total{outcome="fail"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Handshakes of {{ $labels.instance }} keep failing"
          description: "{{ $value | humanize }} handshakes per second have failed for ten minutes: a peer has another key, another cookie or a wrong clock, or somebody is trying to break in."
          runbook: docs/how-to/monitoring.md#barrelp2pauthfailures

      - alert: BarrelP2pPeersLost
        expr: sum by (job, instance) (increase(barrel_p2p_hyparview_peer_down_total{reason="nodedown"}[5m])) >= 2
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lost several peers"
          description: "{{ $value | humanize }} peers stopped answering within five minutes: nodes crash, or the network between them fails."
          runbook: docs/how-to/monitoring.md#barrelp2ppeerslost

      - alert: BarrelP2pReapRateHigh
        expr: >-
          sum by (job, instance) (rate(barrel_p2p_dist_gc_reap_total[15m])) > 0.02
          and
          sum by (job, instance) (rate(barrel_p2p_dist_gc_reap_total[15m]))
            > 4 * sum by (job, instance) (rate(barrel_p2p_dist_gc_reap_total[1d] offset 15m))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} closes far more idle links than before"
          description: "{{ $value | humanize }} links per second are closed as unused, more than four times the rate of the day before: the application opens links and hardly uses them."
          runbook: docs/how-to/monitoring.md#barrelp2preapratehigh

      - alert: BarrelP2pAuthSlow
        expr: >-
          barrel_p2p:dist_auth_duration_seconds:p95_30m > 5
          or
          (barrel_p2p:dist_auth_duration_seconds:p95_30m > 0.5
            and barrel_p2p:dist_auth_duration_seconds:p95_30m
              > 2 * avg_over_time(barrel_p2p:dist_auth_duration_seconds:p95_30m[1d] offset 1h))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Handshakes of {{ $labels.instance }} are slow"
          description: "One handshake in twenty takes more than {{ $value | humanizeDuration }}: above five seconds, or twice as long as the day before."
          runbook: docs/how-to/monitoring.md#barrelp2pauthslow

      - alert: BarrelP2pNodeIsolated
        # Not for a node that left on request or is the only one of its cluster.
        expr: >-
          sum by (job, instance) (barrel_p2p_hyparview_view{view="active"}) == 0
          and on (job)
          count by (job) (barrel_p2p_hyparview_view{view="active"}) > 1
          unless on (job, instance)
          barrel_p2p_node_state{state=~"left|alone"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has no peers"
          description: "The node has had no active peer for two minutes, although other nodes of {{ $labels.job }} run."
          runbook: docs/how-to/monitoring.md#barrelp2pnodeisolated

      - alert: BarrelP2pCertificateExpires
        expr: min by (job, instance) (barrel_p2p_tls_certificate_expiry_seconds) < 30 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires soon"
          description: "It expires in {{ $value | humanizeDuration }}; a negative time means that it has expired."
          runbook: docs/how-to/monitoring.md#barrelp2pcertificateexpires

      - alert: BarrelP2pEventsDropped
        expr: sum by (job, instance) (increase(barrel_p2p_events_dropped_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} drops events"
          description: "{{ $value | humanize }} events were not delivered within ten minutes, because listeners are too slow."
          runbook: docs/how-to/monitoring.md#barrelp2peventsdropped

      - alert: BarrelP2pSuspicionRateHigh
        expr: max by (job) (sum by (job, instance) (increase(barrel_p2p_roster_suspicions_total[10m]))) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ $labels.job }} are suspected again and again"
          description: "{{ $value | humanize }} times within ten minutes a member could not be reached by another: nodes stall or crash repeatedly, or the network loses packets."
          runbook: docs/how-to/monitoring.md#barrelp2psuspicionratehigh

      - alert: BarrelP2pNoLeader
        # No node knows a leader: one that was started a moment ago, or is cut off, may know none of its own.
        expr: min by (job, namespace) (barrel_p2p_leader_elections{leader="nobody"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "No leader for an election of {{ $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }}"
          description: "{{ $value | humanize }} elections have had candidates and no leader for two minutes."
          runbook: docs/how-to/monitoring.md#barrelp2pnoleader

      - alert: BarrelP2pLeaseUnavailable
        # Over all nodes, because candidates that cannot reach the arbiter take turns.
        expr: sum by (job) (rate(barrel_p2p_lease_requests_total{result="failed"}[2m])) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Nodes of {{ $labels.job }} cannot reach their lease database"
          description: "Requests for leases have failed for three minutes: exclusive leaders, jobs and locks work only on nodes that reach it."
          runbook: docs/how-to/monitoring.md#barrelp2pleaseunavailable

      - alert: BarrelP2pPartitionUnserved
        expr: sum by (job, instance) (barrel_p2p_shard_partitions{state=~"failed|acquiring"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not serve all its partitions"
          description: "For {{ $value | humanize }} partitions, acquired throws or does not return: their work is not done."
          runbook: docs/how-to/monitoring.md#barrelp2ppartitionunserved

      - alert: BarrelP2pPartitionUnowned
        # No node knows an owner: one that was started a moment ago, or is cut off, may know none of its own.
        expr: min by (job, namespace) (barrel_p2p_shard_unowned) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Partitions of {{ $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }} have no owner"
          description: "For five minutes partitions have had no owner, {{ $value | humanize }} at present: their work is not done."
          runbook: docs/how-to/monitoring.md#barrelp2ppartitionunowned

      - alert: BarrelP2pJobFailing
        expr: max by (job) (barrel_p2p_schedule_jobs{state="failing"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of {{ $labels.job }} fail"
          description: "The last run of {{ $value | humanize }} jobs failed, and none has succeeded for five minutes."
          runbook: docs/how-to/monitoring.md#barrelp2pjobfailing

      - alert: BarrelP2pRunOverrunning
        # The state of the job also covers a run on a node that is not scraped.
        expr: >-
          max by (job) (barrel_p2p_schedule_overrunning) > 0
          or max by (job) (barrel_p2p_reminder_overrunning) > 0
          or max by (job) (barrel_p2p_schedule_jobs{state="overrunning"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Jobs or reminders of {{ $labels.job }} hang"
          description: "For five minutes a run has outlasted its next tick or ignored its interrupt."
          runbook: docs/how-to/monitoring.md#barrelp2prunoverrunning

      - alert: BarrelP2pRemindersOverdue
        expr: min by (job, namespace) (barrel_p2p_reminder_reminders{state="overdue"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Reminders of {{ $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }} are overdue"
          description: "{{ $value | humanize }} reminders are more than a minute late."
          runbook: docs/how-to/monitoring.md#barrelp2premindersoverdue

      - alert: BarrelP2pStoreFailing
        expr: sum by (job, instance, reason) (increase(barrel_p2p_store_failures_total[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write to its disk ({{ $labels.reason }})"
          description: "It has jobs or maps of {{ $labels.job }} in memory that are not on its disk."
          runbook: docs/how-to/monitoring.md#barrelp2pstorefailing

      - alert: BarrelP2pJobUnattended
        # For a day only: a job that was removed from the code is known for a week.
        expr: >-
          min by (job, namespace) (barrel_p2p_schedule_jobs{state="unattended"}) > 0
          unless
          min by (job, namespace) (barrel_p2p_schedule_jobs{state="unattended"} offset 1d) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "No node of {{ $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }} has the code of some jobs"
          description: "{{ $value | humanize }} jobs do not run, because no running node has them."
          runbook: docs/how-to/monitoring.md#barrelp2pjobunattended

      - alert: BarrelP2pNotSynchronized
        expr: sum by (job, instance) (barrel_p2p_sync_state{state=~"waiting|synchronizing"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not synchronized"
          description: "For ten minutes it has not had the cluster's maps, reminders and jobs: it fires no reminders and starts no jobs."
          runbook: docs/how-to/monitoring.md#barrelp2pnotsynchronized

      - alert: BarrelP2pDataDoesNotFit
        expr: sum by (job, instance) (barrel_p2p_sync_state{state="full"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The cluster's data does not fit into {{ $labels.instance }}"
          description: "Its heap cannot hold the maps and reminders of the cluster: it stays unsynchronized and accepts no hand-over."
          runbook: docs/how-to/monitoring.md#barrelp2pdatadoesnotfit

      - alert: BarrelP2pEntriesSetAside
        expr: >-
          sum by (job, instance) (barrel_p2p_replica_set_aside) > 0
          unless
          sum by (job, instance) (barrel_p2p_replica_set_aside) == sum by (job, instance) (barrel_p2p_replica_set_aside offset 1h)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has set entries aside"
          description: "It was down for longer than its peers keep tombstones, or the data of another cluster has replaced them."
          runbook: docs/how-to/monitoring.md#barrelp2pentriessetaside

      - alert: BarrelP2pProblem
        # The alert has the severity of the problem, with "error" as "critical" like the other rules.
        expr: >-
          label_replace(sum by (job, instance, code, severity) (barrel_p2p_problems) > 0, "severity", "critical", "severity", "error")
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} has the problem {{ $labels.code }}"
          description: "Its log and /actuator/p2p/problems name the cause and the fix."
          runbook: docs/how-to/monitoring.md#barrelp2pproblem

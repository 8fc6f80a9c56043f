# promtool test rules deploy/prometheus/rules_test.yml
rule_files: [ rules.yml ]
evaluation_interval: 1m

tests:
  - name: a peer whose handshakes keep failing
    interval: 1m
    input_series:
      - series: 'barrel_p2p_dist_auth_attempts_total{job="p2p",instance="a",role="server",outcome="fail"}'
        values: "0+3x60"
      - series: 'barrel_p2p_dist_auth_attempts_total{job="p2p",instance="a",role="client",outcome="fail"}'
        values: "0x60"
      - series: 'barrel_p2p_dist_auth_attempts_total{job="p2p",instance="b",role="server",outcome="fail"}'
        values: "0 0 4x58"
      - series: 'barrel_p2p_dist_auth_attempts_total{job="p2p",instance="b",role="server",outcome="ok"}'
        values: "0+9x60"
    alert_rule_test:
      - eval_time: 8m
        alertname: BarrelP2pAuthFailures
        exp_alerts: []
      - eval_time: 30m
        alertname: BarrelP2pAuthFailures
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: Handshakes of a keep failing
              description: "50m handshakes per second have failed for ten minutes: a peer has another key, another cookie or a wrong clock, or somebody is trying to break in."
              runbook: docs/how-to/monitoring.md#barrelp2pauthfailures

  - name: peers that stop answering, and peers that leave
    interval: 1m
    input_series:
      - series: 'barrel_p2p_hyparview_peer_down_total{job="p2p",instance="a",reason="nodedown"}'
        values: "0x9 5x20"
      - series: 'barrel_p2p_hyparview_peer_down_total{job="p2p",instance="b",reason="nodedown"}'
        values: "0x9 1x20"
      - series: 'barrel_p2p_hyparview_peer_down_total{job="p2p",instance="c",reason="graceful"}'
        values: "0x9 5x20"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pPeersLost
        exp_alerts: []
      - eval_time: 11m
        alertname: BarrelP2pPeersLost
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: a lost several peers
              description: "5 peers stopped answering within five minutes: nodes crash, or the network between them fails."
              runbook: docs/how-to/monitoring.md#barrelp2ppeerslost
      - eval_time: 20m
        alertname: BarrelP2pPeersLost
        exp_alerts: []

  - name: three of five nodes are lost, and each of the others had two of them as peers
    interval: 15s
    input_series:
      - series: 'barrel_p2p_hyparview_peer_down_total{job="p2p",instance="a",reason="nodedown"}'
        values: "0x40 2x40"
      - series: 'barrel_p2p_hyparview_peer_down_total{job="p2p",instance="b",reason="nodedown"}'
        values: "0x40 1x40"
    alert_rule_test:
      - eval_time: 12m
        alertname: BarrelP2pPeersLost
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: a lost several peers
              description: "2 peers stopped answering within five minutes: nodes crash, or the network between them fails."
              runbook: docs/how-to/monitoring.md#barrelp2ppeerslost

  - name: links reaped far faster than before, and a rate that is high but usual
    interval: 5m
    input_series:
      - series: 'barrel_p2p_dist_gc_reap_total{job="p2p",instance="a"}'
        values: "0+3x300 930+30x30"
      - series: 'barrel_p2p_dist_gc_reap_total{job="p2p",instance="b"}'
        values: "0+30x330"
      - series: 'barrel_p2p_dist_gc_reap_total{job="p2p",instance="c"}'
        values: "0x300 1+1x30"
    alert_rule_test:
      - eval_time: 24h
        alertname: BarrelP2pReapRateHigh
        exp_alerts: []
      - eval_time: 26h
        alertname: BarrelP2pReapRateHigh
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: a closes far more idle links than before
              description: "100m links per second are closed as unused, more than four times the rate of the day before: the application opens links and hardly uses them."
              runbook: docs/how-to/monitoring.md#barrelp2preapratehigh

  - name: handshakes that become slow, and others that were always slow
    interval: 5m
    input_series:
      # Under 0.25 s for a day, then under 1 s.
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="a",role="client",outcome="ok",le="0.25"}'
        values: "0+10x300 3000x30"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="a",role="client",outcome="ok",le="1"}'
        values: "0+10x300 3010+10x30"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="a",role="client",outcome="ok",le="+Inf"}'
        values: "0+10x300 3010+10x30"
      # Always between 0.25 s and 1 s.
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="b",role="client",outcome="ok",le="0.25"}'
        values: "0x330"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="b",role="client",outcome="ok",le="1"}'
        values: "0+10x330"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="b",role="client",outcome="ok",le="+Inf"}'
        values: "0+10x330"
      # No handshakes except at the beginning, then between 1 s and 10 s: there is no previous day to compare with.
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="c",role="server",outcome="ok",le="1"}'
        values: "0x330"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="c",role="server",outcome="ok",le="10"}'
        values: "0x300 10+10x30"
      - series: 'barrel_p2p_dist_auth_duration_seconds_bucket{job="p2p",instance="c",role="server",outcome="ok",le="+Inf"}'
        values: "0x300 10+10x30"
    promql_expr_test:
      - expr: round(1e4 * barrel_p2p:dist_auth_duration_seconds:p95_30m)
        eval_time: 24h
        exp_samples:
          - labels: '{job="p2p",instance="a"}'
            value: 2375
          - labels: '{job="p2p",instance="b"}'
            value: 9625
    alert_rule_test:
      - eval_time: 24h
        alertname: BarrelP2pAuthSlow
        exp_alerts: []
      - eval_time: 26h
        alertname: BarrelP2pAuthSlow
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: Handshakes of a are slow
              description: "One handshake in twenty takes more than 962.5ms: above five seconds, or twice as long as the day before."
              runbook: docs/how-to/monitoring.md#barrelp2pauthslow
          - exp_labels: { severity: warning, job: p2p, instance: c }
            exp_annotations:
              summary: Handshakes of c are slow
              description: "One handshake in twenty takes more than 9.55s: above five seconds, or twice as long as the day before."
              runbook: docs/how-to/monitoring.md#barrelp2pauthslow

  - name: nodes without peers that are expected to have none
    interval: 1m
    input_series:
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="other",view="active"}'
        values: "2x25"
      # Left on request, after it had left and joined before.
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="left",view="active"}'
        values: "2x5 0x20"
      - series: 'barrel_p2p_node_state{job="p2p",instance="left",state="left"}'
        values: "0x5 1x20"
      # A cluster of one node beside another cluster.
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="alone",view="active"}'
        values: "0x25"
      - series: 'barrel_p2p_node_state{job="p2p",instance="alone",state="alone"}'
        values: "1x25"
      # Has left and joined again since, and finds no other node.
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="joining",view="active"}'
        values: "0x25"
      - series: 'barrel_p2p_node_state{job="p2p",instance="joining",state="left"}'
        values: "0x25"
      - series: 'barrel_p2p_node_state{job="p2p",instance="joining",state="joining"}'
        values: "1x25"
    alert_rule_test:
      - eval_time: 15m
        alertname: BarrelP2pNodeIsolated
        exp_alerts:
          - exp_labels: { severity: critical, job: p2p, instance: joining }
            exp_annotations:
              summary: joining has no peers
              description: The node has had no active peer for two minutes, although other nodes of p2p run.
              runbook: docs/how-to/monitoring.md#barrelp2pnodeisolated

  - name: a node without peers among others, and a node that is the only one
    interval: 1m
    input_series:
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="a",view="active"}'
        values: "1x5 0x20"
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="a",view="passive"}'
        values: "2x25"
      - series: 'barrel_p2p_hyparview_view{job="p2p",instance="b",view="active"}'
        values: "2x25"
      - series: 'barrel_p2p_hyparview_view{job="alone",instance="c",view="active"}'
        values: "0x25"
    alert_rule_test:
      - eval_time: 5m
        alertname: BarrelP2pNodeIsolated
        exp_alerts: []
      - eval_time: 15m
        alertname: BarrelP2pNodeIsolated
        exp_alerts:
          - exp_labels: { severity: critical, job: p2p, instance: a }
            exp_annotations:
              summary: a has no peers
              description: The node has had no active peer for two minutes, although other nodes of p2p run.
              runbook: docs/how-to/monitoring.md#barrelp2pnodeisolated

  - name: a certificate that expires in 29 days, and one that expires in 31
    interval: 5m
    input_series:
      - series: 'barrel_p2p_tls_certificate_expiry_seconds{job="p2p",instance="a"}'
        values: "2505600x24"
      - series: 'barrel_p2p_tls_certificate_expiry_seconds{job="p2p",instance="b"}'
        values: "2678400x24"
    alert_rule_test:
      - eval_time: 30m
        alertname: BarrelP2pCertificateExpires
        exp_alerts: []
      - eval_time: 2h
        alertname: BarrelP2pCertificateExpires
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: The certificate of a expires soon
              description: It expires in 29d 0h 0m 0s; a negative time means that it has expired.
              runbook: docs/how-to/monitoring.md#barrelp2pcertificateexpires

  - name: events that were not delivered
    interval: 1m
    input_series:
      - series: 'barrel_p2p_events_dropped_total{job="p2p",instance="a"}'
        values: "0x9 9x40"
      - series: 'barrel_p2p_events_dropped_total{job="p2p",instance="b"}'
        values: "7x49"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pEventsDropped
        exp_alerts: []
      - eval_time: 15m
        alertname: BarrelP2pEventsDropped
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: a drops events
              description: 9 events were not delivered within ten minutes, because listeners are too slow.
              runbook: docs/how-to/monitoring.md#barrelp2peventsdropped
      - eval_time: 30m
        alertname: BarrelP2pEventsDropped
        exp_alerts: []

  - name: members that are suspected again and again, and one that was suspected once
    interval: 1m
    input_series:
      - series: 'barrel_p2p_roster_suspicions_total{job="p2p",instance="a",reason="link_lost"}'
        values: "0+1x40"
      - series: 'barrel_p2p_roster_suspicions_total{job="p2p",instance="b",reason="link_lost"}'
        values: "0x40"
      - series: 'barrel_p2p_roster_suspicions_total{job="calm",instance="c",reason="probe_failed"}'
        values: "0x9 1x31"
    alert_rule_test:
      - eval_time: 5m
        alertname: BarrelP2pSuspicionRateHigh
        exp_alerts: []
      - eval_time: 30m
        alertname: BarrelP2pSuspicionRateHigh
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: Members of p2p are suspected again and again
              description: "10 times within ten minutes a member could not be reached by another: nodes stall or crash repeatedly, or the network loses packets."
              runbook: docs/how-to/monitoring.md#barrelp2psuspicionratehigh

  - name: an election that nobody leads, and one whose leader a new node does not know yet
    interval: 1m
    input_series:
      - series: 'barrel_p2p_leader_elections{job="p2p",instance="a",leader="nobody"}'
        values: "0x9 1x20"
      - series: 'barrel_p2p_leader_elections{job="p2p",instance="b",leader="nobody"}'
        values: "0 1x28"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pNoLeader
        exp_alerts: []
      - eval_time: 15m
        alertname: BarrelP2pNoLeader
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: No leader for an election of p2p
              description: "1 elections have had candidates and no leader for two minutes."
              runbook: docs/how-to/monitoring.md#barrelp2pnoleader

  - name: one failed request for a lease, and then an outage of the arbiter
    interval: 30s
    input_series:
      - series: 'barrel_p2p_lease_requests_total{job="p2p",instance="a",result="failed"}'
        values: "0x3 1x16 1+15x20"
    alert_rule_test:
      - eval_time: 5m
        alertname: BarrelP2pLeaseUnavailable
        exp_alerts: []
      - eval_time: 16m
        alertname: BarrelP2pLeaseUnavailable
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: Nodes of p2p cannot reach their lease database
              description: "Requests for leases have failed for three minutes: exclusive leaders, jobs and locks work only on nodes that reach it."
              runbook: docs/how-to/monitoring.md#barrelp2pleaseunavailable

  - name: partitions that keep failing, and partitions that are acquired slowly
    interval: 1m
    input_series:
      - series: 'barrel_p2p_shard_partitions{job="p2p",instance="a",state="failed"}'
        values: "2x20"
      - series: 'barrel_p2p_shard_partitions{job="p2p",instance="b",state="acquiring"}'
        values: "0x7 90 40 0x10"
    alert_rule_test:
      - eval_time: 3m
        alertname: BarrelP2pPartitionUnserved
        exp_alerts: []
      - eval_time: 9m
        alertname: BarrelP2pPartitionUnserved
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: a does not serve all its partitions
              description: "For 2 partitions, acquired throws or does not return: their work is not done."
              runbook: docs/how-to/monitoring.md#barrelp2ppartitionunserved

  - name: partitions without an owner, first on one node only, then during a hand-over, then for good
    interval: 1m
    input_series:
      - series: 'barrel_p2p_shard_unowned{job="p2p",instance="a"}'
        values: "64x9 8 0 3x10"
      - series: 'barrel_p2p_shard_unowned{job="p2p",instance="b"}'
        values: "0x9 8 0 3x10"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pPartitionUnowned
        exp_alerts: []
      - eval_time: 16m
        alertname: BarrelP2pPartitionUnowned
        exp_alerts: []
      - eval_time: 18m
        alertname: BarrelP2pPartitionUnowned
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: Partitions of p2p have no owner
              description: "For five minutes partitions have had no owner, 3 at present: their work is not done."
              runbook: docs/how-to/monitoring.md#barrelp2ppartitionunowned

  - name: a job that fails for long, and one that succeeds when it is tried again
    interval: 1m
    input_series:
      - series: 'barrel_p2p_schedule_jobs{job="p2p",instance="a",state="failing"}'
        values: "0x4 1 1 0x9 1x20"
    alert_rule_test:
      - eval_time: 14m
        alertname: BarrelP2pJobFailing
        exp_alerts: []
      - eval_time: 25m
        alertname: BarrelP2pJobFailing
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: Jobs of p2p fail
              description: "The last run of 1 jobs failed, and none has succeeded for five minutes."
              runbook: docs/how-to/monitoring.md#barrelp2pjobfailing

  - name: reminders that no node can handle, and some that come late after a restart
    interval: 1m
    input_series:
      - series: 'barrel_p2p_reminder_reminders{job="p2p",instance="a",state="overdue"}'
        values: "0x4 300 100 0x9 7x20"
    alert_rule_test:
      - eval_time: 14m
        alertname: BarrelP2pRemindersOverdue
        exp_alerts: []
      - eval_time: 30m
        alertname: BarrelP2pRemindersOverdue
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: Reminders of p2p are overdue
              description: "7 reminders are more than a minute late."
              runbook: docs/how-to/monitoring.md#barrelp2premindersoverdue

  - name: a disk that is full for half an hour
    interval: 1m
    input_series:
      - series: 'barrel_p2p_store_failures_total{job="p2p",instance="a",reason="disk_full"}'
        values: "0x9 0+60x30 1800x60"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pStoreFailing
        exp_alerts: []
      - eval_time: 30m
        alertname: BarrelP2pStoreFailing
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a, reason: disk_full }
            exp_annotations:
              summary: a cannot write to its disk (disk_full)
              description: "It has jobs or maps of p2p in memory that are not on its disk."
              runbook: docs/how-to/monitoring.md#barrelp2pstorefailing
      - eval_time: 60m
        alertname: BarrelP2pStoreFailing
        exp_alerts: []

  - name: runs that hang for twenty minutes, and jobs that are paused or turned off
    interval: 1m
    input_series:
      - series: 'barrel_p2p_schedule_overrunning{job="jobs",instance="a"}'
        values: "1x20 0x20"
      - series: 'barrel_p2p_reminder_overrunning{job="reminders",instance="a"}'
        values: "1x20 0x20"
      - series: 'barrel_p2p_schedule_jobs{job="unscraped",instance="a",state="overrunning"}'
        values: "1x20 0x20"
      - series: 'barrel_p2p_schedule_jobs{job="quiet",instance="a",state="off"}'
        values: "1x40"
      - series: 'barrel_p2p_schedule_jobs{job="quiet",instance="a",state="paused"}'
        values: "1x40"
    alert_rule_test:
      - eval_time: 4m
        alertname: BarrelP2pRunOverrunning
        exp_alerts: []
      - eval_time: 15m
        alertname: BarrelP2pRunOverrunning
        exp_alerts:
          - exp_labels: { severity: warning, job: jobs }
            exp_annotations:
              summary: Jobs or reminders of jobs hang
              description: "For five minutes a run has outlasted its next tick or ignored its interrupt."
              runbook: docs/how-to/monitoring.md#barrelp2prunoverrunning
          - exp_labels: { severity: warning, job: reminders }
            exp_annotations:
              summary: Jobs or reminders of reminders hang
              description: "For five minutes a run has outlasted its next tick or ignored its interrupt."
              runbook: docs/how-to/monitoring.md#barrelp2prunoverrunning
          - exp_labels: { severity: warning, job: unscraped }
            exp_annotations:
              summary: Jobs or reminders of unscraped hang
              description: "For five minutes a run has outlasted its next tick or ignored its interrupt."
              runbook: docs/how-to/monitoring.md#barrelp2prunoverrunning
      - eval_time: 25m
        alertname: BarrelP2pRunOverrunning
        exp_alerts: []
      - eval_time: 25m
        alertname: BarrelP2pJobUnattended
        exp_alerts: []

  - name: a job that no node has any more, until that was told for a day
    interval: 1m
    input_series:
      - series: 'barrel_p2p_schedule_jobs{job="p2p",instance="a",state="unattended"}'
        values: "0x59 1x1600"
      - series: 'barrel_p2p_schedule_jobs{job="p2p",namespace="staging",instance="b",state="unattended"}'
        values: "0x59 1x1600"
    alert_rule_test:
      - eval_time: 50m
        alertname: BarrelP2pJobUnattended
        exp_alerts: []
      - eval_time: 2h
        alertname: BarrelP2pJobUnattended
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p }
            exp_annotations:
              summary: No node of p2p has the code of some jobs
              description: "1 jobs do not run, because no running node has them."
              runbook: docs/how-to/monitoring.md#barrelp2pjobunattended
          - exp_labels: { severity: warning, job: p2p, namespace: staging }
            exp_annotations:
              summary: No node of p2p in staging has the code of some jobs
              description: "1 jobs do not run, because no running node has them."
              runbook: docs/how-to/monitoring.md#barrelp2pjobunattended
      - eval_time: 26h
        alertname: BarrelP2pJobUnattended
        exp_alerts: []

  - name: a node that synchronizes for twenty minutes
    interval: 1m
    input_series:
      - series: 'barrel_p2p_sync_state{job="p2p",instance="a",state="synchronizing"}'
        values: "1x20 0x20"
    alert_rule_test:
      - eval_time: 9m
        alertname: BarrelP2pNotSynchronized
        exp_alerts: []
      - eval_time: 15m
        alertname: BarrelP2pNotSynchronized
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: "a is not synchronized"
              description: "For ten minutes it has not had the cluster's maps, reminders and jobs: it fires no reminders and starts no jobs."
              runbook: docs/how-to/monitoring.md#barrelp2pnotsynchronized
      - eval_time: 25m
        alertname: BarrelP2pNotSynchronized
        exp_alerts: []

  - name: a node whose heap is too small for twenty minutes
    interval: 1m
    input_series:
      - series: 'barrel_p2p_sync_state{job="p2p",instance="a",state="full"}'
        values: "1x20 0x20"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarrelP2pDataDoesNotFit
        exp_alerts: []
      - eval_time: 5m
        alertname: BarrelP2pDataDoesNotFit
        exp_alerts:
          - exp_labels: { severity: critical, job: p2p, instance: a }
            exp_annotations:
              summary: "The cluster's data does not fit into a"
              description: "Its heap cannot hold the maps and reminders of the cluster: it stays unsynchronized and accepts no hand-over."
              runbook: docs/how-to/monitoring.md#barrelp2pdatadoesnotfit
      - eval_time: 25m
        alertname: BarrelP2pDataDoesNotFit
        exp_alerts: []

  - name: a node that has set entries aside before its first scrape
    interval: 1m
    input_series:
      - series: 'barrel_p2p_replica_set_aside{job="p2p",instance="a"}'
        values: "_x10 40x120"
    alert_rule_test:
      - eval_time: 5m
        alertname: BarrelP2pEntriesSetAside
        exp_alerts: []
      - eval_time: 20m
        alertname: BarrelP2pEntriesSetAside
        exp_alerts:
          - exp_labels: { severity: warning, job: p2p, instance: a }
            exp_annotations:
              summary: "a has set entries aside"
              description: "It was down for longer than its peers keep tombstones, or the data of another cluster has replaced them."
              runbook: docs/how-to/monitoring.md#barrelp2pentriessetaside
      - eval_time: 100m
        alertname: BarrelP2pEntriesSetAside
        exp_alerts: []

  - name: a problem that lasts, and one that passes
    interval: 1m
    input_series:
      - series: barrel_p2p_problems{job="p2p", instance="a", code="store_failing", severity="error"}
        values: 0x4 1x10 0x10
      - series: barrel_p2p_problems{job="p2p", instance="a", code="member_suspected", severity="warning"}
        values: 0x9 1 0x15
    alert_rule_test:
      - eval_time: 10m
        alertname: BarrelP2pProblem
        exp_alerts:
          - exp_labels: { severity: critical, job: p2p, instance: a, code: store_failing }
            exp_annotations:
              summary: "a has the problem store_failing"
              description: "Its log and /actuator/p2p/problems name the cause and the fix."
              runbook: docs/how-to/monitoring.md#barrelp2pproblem
      - eval_time: 20m
        alertname: BarrelP2pProblem
        exp_alerts: []

  # In staging, only one of two nodes sees the fault. The node d has no namespace.
  - name: clusters that share a job are judged by namespace
    interval: 1m
    input_series:
      - { series: 'barrel_p2p_leader_elections{job="pods",namespace="production",instance="a",leader="nobody"}', values: 3x20 }
      - { series: 'barrel_p2p_leader_elections{job="pods",namespace="staging",instance="b",leader="nobody"}', values: 3x20 }
      - { series: 'barrel_p2p_leader_elections{job="pods",namespace="staging",instance="c",leader="nobody"}', values: 0x20 }
      - { series: 'barrel_p2p_leader_elections{job="pods",instance="d",leader="nobody"}', values: 3x20 }
      - { series: 'barrel_p2p_shard_unowned{job="pods",namespace="production",instance="a"}', values: 3x20 }
      - { series: 'barrel_p2p_shard_unowned{job="pods",namespace="staging",instance="b"}', values: 3x20 }
      - { series: 'barrel_p2p_shard_unowned{job="pods",namespace="staging",instance="c"}', values: 0x20 }
      - { series: 'barrel_p2p_shard_unowned{job="pods",instance="d"}', values: 3x20 }
      - { series: 'barrel_p2p_reminder_reminders{job="pods",namespace="production",instance="a",state="overdue"}', values: 3x20 }
      - { series: 'barrel_p2p_reminder_reminders{job="pods",namespace="staging",instance="b",state="overdue"}', values: 3x20 }
      - { series: 'barrel_p2p_reminder_reminders{job="pods",namespace="staging",instance="c",state="overdue"}', values: 0x20 }
      - { series: 'barrel_p2p_reminder_reminders{job="pods",instance="d",state="overdue"}', values: 3x20 }
      - { series: 'barrel_p2p_schedule_jobs{job="pods",namespace="production",instance="a",state="unattended"}', values: 3x20 }
      - { series: 'barrel_p2p_schedule_jobs{job="pods",namespace="staging",instance="b",state="unattended"}', values: 3x20 }
      - { series: 'barrel_p2p_schedule_jobs{job="pods",namespace="staging",instance="c",state="unattended"}', values: 0x20 }
      - { series: 'barrel_p2p_schedule_jobs{job="pods",instance="d",state="unattended"}', values: 3x20 }
    alert_rule_test:
      - eval_time: 15m
        alertname: BarrelP2pNoLeader
        exp_alerts:
          - exp_labels: { severity: warning, job: pods, namespace: production }
            exp_annotations:
              summary: No leader for an election of pods in production
              description: "3 elections have had candidates and no leader for two minutes."
              runbook: docs/how-to/monitoring.md#barrelp2pnoleader
          - exp_labels: { severity: warning, job: pods }
            exp_annotations:
              summary: No leader for an election of pods
              description: "3 elections have had candidates and no leader for two minutes."
              runbook: docs/how-to/monitoring.md#barrelp2pnoleader
      - eval_time: 15m
        alertname: BarrelP2pPartitionUnowned
        exp_alerts:
          - exp_labels: { severity: warning, job: pods, namespace: production }
            exp_annotations:
              summary: Partitions of pods in production have no owner
              description: "For five minutes partitions have had no owner, 3 at present: their work is not done."
              runbook: docs/how-to/monitoring.md#barrelp2ppartitionunowned
          - exp_labels: { severity: warning, job: pods }
            exp_annotations:
              summary: Partitions of pods have no owner
              description: "For five minutes partitions have had no owner, 3 at present: their work is not done."
              runbook: docs/how-to/monitoring.md#barrelp2ppartitionunowned
      - eval_time: 15m
        alertname: BarrelP2pRemindersOverdue
        exp_alerts:
          - exp_labels: { severity: warning, job: pods, namespace: production }
            exp_annotations:
              summary: Reminders of pods in production are overdue
              description: "3 reminders are more than a minute late."
              runbook: docs/how-to/monitoring.md#barrelp2premindersoverdue
          - exp_labels: { severity: warning, job: pods }
            exp_annotations:
              summary: Reminders of pods are overdue
              description: "3 reminders are more than a minute late."
              runbook: docs/how-to/monitoring.md#barrelp2premindersoverdue
      - eval_time: 15m
        alertname: BarrelP2pJobUnattended
        exp_alerts:
          - exp_labels: { severity: warning, job: pods, namespace: production }
            exp_annotations:
              summary: No node of pods in production has the code of some jobs
              description: "3 jobs do not run, because no running node has them."
              runbook: docs/how-to/monitoring.md#barrelp2pjobunattended
          - exp_labels: { severity: warning, job: pods }
            exp_annotations:
              summary: No node of pods has the code of some jobs
              description: "3 jobs do not run, because no running node has them."
              runbook: docs/how-to/monitoring.md#barrelp2pjobunattended

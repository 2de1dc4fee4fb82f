# For "promtool test rules". Each alert is silent at first, and then fires for the job "ticketing" alone.
rule_files: [alerts.yml]
tests:
  - name: a service is down when none of its servers answers, and other services are not ours
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing", instance="b"}', values: 0x9}
      - {series: 'up{job="ticketing-partly", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing-partly", instance="b"}', values: 1x9}
      - {series: 'up{job="other", instance="a"}', values: 0x9}
    alert_rule_test:
      - {alertname: TicketingDown, eval_time: 0m, exp_alerts: []}
      - alertname: TicketingDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'No server of ticketing answers Prometheus. Check the servers with "ticketing doctor".'}

  - name: a service whose targets all vanish is missed, although other services remain
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1 1 stale}
      - {series: 'up{job="ticketing", instance="b"}', values: 1 0 stale}
      - {series: 'up{job="ticketing-replaced", instance="a"}', values: 1 1 stale}
      - {series: 'up{job="ticketing-replaced", instance="b"}', values: _ _ _ 1x9}
      - {series: 'up{job="ticketing-down", instance="a"}', values: 0x12}
      - {series: 'up{job="other", instance="a"}', values: 1 1 stale}
    alert_rule_test:
      - {alertname: TicketingTargetsMissing, eval_time: 3m, exp_alerts: []}
      - alertname: TicketingTargetsMissing
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'Prometheus knows no server of ticketing. Check the servers and their service discovery.'}

  - name: the only service is missed once by its name, and after a day without it
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1 1 stale}
    alert_rule_test:
      - {alertname: TicketingTargetsMissing, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingTargetsMissing
        eval_time: 23h
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'Prometheus knows no server of ticketing. Check the servers and their service discovery.'}
      - alertname: TicketingTargetsMissing
        eval_time: 25h
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'Prometheus knows no server of Ticketing. Check the servers and their service discovery.'}

  - name: a cluster without a leader is reported, an election is not
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_role{job="ticketing", instance="a", role="leader"}', values: 1 1 0x9}
      - {series: 'ticketing_cluster_role{job="ticketing", instance="b", role="leader"}', values: 0x9}
      - {series: 'ticketing_cluster_role{job="election", instance="a", role="leader"}', values: 1 1 0x9}
      - {series: 'ticketing_cluster_role{job="election", instance="b", role="leader"}', values: 0 0 0 1x9}
    alert_rule_test:
      - {alertname: TicketingNoLeader, eval_time: 2m, exp_alerts: []}
      - alertname: TicketingNoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'ticketing has no leader and grants no locks. Bring a majority of its nodes back.'}

  - name: the node that is away is named, unless all are
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing", instance="b"}', values: 0x9}
      - {series: 'up{job="ticketing-down", instance="a"}', values: 0x9}
    alert_rule_test:
      - {alertname: TicketingNodeAway, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingNodeAway
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, instance: b, severity: warning}
            exp_annotations: {summary: 'b does not answer Prometheus. Start it before another node is lost.'}

  - name: a voter is missing when the leader misses it
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_role{job="ticketing", instance="a", role="leader"}', values: 1x9}
      - {series: 'ticketing_cluster_members{job="ticketing", instance="a"}', values: 3x9}
      - {series: 'ticketing_cluster_voters{job="ticketing", instance="a"}', values: 2x9}
      - {series: 'ticketing_cluster_role{job="follower", instance="a", role="leader"}', values: 0x9}
      - {series: 'ticketing_cluster_members{job="follower", instance="a"}', values: 3x9}
      - {series: 'ticketing_cluster_voters{job="follower", instance="a"}', values: 2x9}
    alert_rule_test:
      - {alertname: TicketingVoterMissing, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingVoterMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'Not all nodes of ticketing vote. Run "ticketing members list" to see which do not.'}

  - name: a server that stays not ready is named, one that starts is not
    interval: 1m
    input_series:
      - {series: 'ticketing_ready{job="ticketing", instance="a"}', values: 0x9}
      - {series: 'ticketing_ready{job="ticketing", instance="b"}', values: 0 1x9}
    alert_rule_test:
      - {alertname: TicketingNotReady, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingNotReady
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, instance: a, severity: warning}
            exp_annotations: {summary: 'a is not ready. Its /health/ready endpoint gives the reason.'}

  - name: waits that double are reported, not those that were always long or are still short
    interval: 1m
    input_series:
      - {series: 'ticketing_wait_seconds_sum{job="ticketing", instance="a"}', values: 0+20x89 1800+50x30}
      - {series: 'ticketing_wait_seconds_count{job="ticketing", instance="a"}', values: 0+10x120}
      - {series: 'ticketing_wait_seconds_sum{job="long", instance="a"}', values: 0+50x120}
      - {series: 'ticketing_wait_seconds_count{job="long", instance="a"}', values: 0+10x120}
      - {series: 'ticketing_wait_seconds_sum{job="short", instance="a"}', values: 0+1x89 90+9x30}
      - {series: 'ticketing_wait_seconds_count{job="short", instance="a"}', values: 0+10x120}
    alert_rule_test:
      - {alertname: TicketingWaitsGrowing, eval_time: 95m, exp_alerts: []}
      - alertname: TicketingWaitsGrowing
        eval_time: 110m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'Waits at ticketing have doubled. See "ticketing keys --contended".'}

  - name: long waits are reported where nobody waited before
    interval: 1m
    input_series:
      - {series: 'ticketing_wait_seconds_sum{job="ticketing", instance="a"}', values: 0x89 0+50x30}
      - {series: 'ticketing_wait_seconds_count{job="ticketing", instance="a"}', values: 0x89 0+10x30}
    alert_rule_test:
      - {alertname: TicketingWaitsGrowing, eval_time: 95m, exp_alerts: []}
      - alertname: TicketingWaitsGrowing
        eval_time: 110m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'Waits at ticketing have doubled. See "ticketing keys --contended".'}

  - name: queues that keep growing are reported, long ones are not
    interval: 1m
    input_series:
      - {series: 'ticketing_waiters{job="ticketing", instance="a"}', values: 20+2x20}
      - {series: 'ticketing_waiters{job="long", instance="a"}', values: 500x20}
    alert_rule_test:
      - {alertname: TicketingQueuesGrowing, eval_time: 9m, exp_alerts: []}
      - alertname: TicketingQueuesGrowing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'More and more requests wait at ticketing. Look for a holder that hangs.'}

  - name: waits that time out are reported, tries are not
    interval: 1m
    input_series:
      - {series: 'ticketing_refusals_total{job="ticketing", instance="a", row="A4"}', values: 0+11x20}
      - {series: 'ticketing_wait_seconds_count{job="ticketing", instance="a"}', values: 0+100x20}
      - {series: 'ticketing_refusals_total{job="tries", instance="a", row="A4"}', values: 0+9x20}
      - {series: 'ticketing_refusals_total{job="tries", instance="a", row="A3"}', values: 0+90x20}
      - {series: 'ticketing_wait_seconds_count{job="tries", instance="a"}', values: 0+100x20}
    alert_rule_test:
      - {alertname: TicketingWaitsTimingOut, eval_time: 9m, exp_alerts: []}
      - alertname: TicketingWaitsTimingOut
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'Over 10 % of the waits at ticketing end without the lock. Hold keys for less time, or wait longer.'}

  - name: the limit that refuses now is named
    interval: 1m
    input_series:
      - {series: 'ticketing_busy_total{job="ticketing", instance="a", limit="keys"}', values: 0 0 1x9}
      - {series: 'ticketing_busy_total{job="ticketing", instance="a", limit="waiters"}', values: 7x9}
    alert_rule_test:
      - {alertname: TicketingAtLimit, eval_time: 2m, exp_alerts: []}
      - alertname: TicketingAtLimit
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: ticketing, limit: keys, severity: warning}
            exp_annotations: {summary: 'ticketing refuses requests at a limit. Find the client that causes the load, or raise the limit.'}

  - name: connections that keep being refused are reported, one typing error is not
    interval: 1m
    input_series:
      - {series: 'ticketing_connections_refused_total{job="ticketing", instance="a"}', values: 0+1x20}
      - {series: 'ticketing_connections_refused_total{job="once", instance="a"}', values: 0 1x20}
    alert_rule_test:
      - {alertname: TicketingConnectionsRefused, eval_time: 9m, exp_alerts: []}
      - alertname: TicketingConnectionsRefused
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'ticketing keeps refusing connections. Check the client token and the limit of connections.'}

  - name: expiries count by their share of the grants
    interval: 1m
    input_series:
      - {series: 'ticketing_expiries_total{job="ticketing", instance="a"}', values: 0+6x20}
      - {series: 'ticketing_grants_total{job="ticketing", instance="a"}', values: 0+100x20}
      - {series: 'ticketing_expiries_total{job="large", instance="a"}', values: 0+40x20}
      - {series: 'ticketing_grants_total{job="large", instance="a"}', values: 0+1000x20}
    alert_rule_test:
      - {alertname: TicketingLeasesExpiring, eval_time: 9m, exp_alerts: []}
      - alertname: TicketingLeasesExpiring
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations: {summary: 'Over 5 % of the locks at ticketing expire. Look for clients that die or outlast their leases.'}

  - name: a disk with less than a GiB is named
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_disk_free_bytes{job="ticketing", instance="a"}', values: 1000000000x9}
      - {series: 'ticketing_cluster_disk_free_bytes{job="ticketing", instance="b"}', values: 1100000000x9}
    alert_rule_test:
      - {alertname: TicketingDiskLow, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingDiskLow
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, instance: a, severity: critical}
            exp_annotations: {summary: 'a has less than 1 GiB left and stops when its disk is full. Free some disk space.'}

  - name: a slow disk is named, one with a slow flush now and then is not
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_flush_seconds{job="ticketing", instance="a"}', values: 0.2x9}
      - {series: 'ticketing_cluster_flush_seconds{job="ticketing", instance="b"}', values: 0 0 9 0 0 0 9 0 0}
    alert_rule_test:
      - {alertname: TicketingDiskSlow, eval_time: 4m, exp_alerts: []}
      - alertname: TicketingDiskSlow
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: ticketing, instance: a, severity: warning}
            exp_annotations: {summary: 'Flushes at a take over 100 ms. Move its data directory to a separate disk.'}

  - name: a certificate is reported 13 days before its end, not 15
    interval: 1m
    input_series:
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="ticketing", instance="a"}', values: 1123200x9}
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="ticketing", instance="b"}', values: 1296000x9}
    alert_rule_test:
      - {alertname: TicketingCertificateExpiring, eval_time: 4m, exp_alerts: []}
      - alertname: TicketingCertificateExpiring
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: ticketing, instance: a, severity: warning}
            exp_annotations: {summary: 'A certificate of a expires in less than 14 days. Renew it.'}

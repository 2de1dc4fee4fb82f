# For "promtool test rules". Most tests show an alert that is silent at first, and then fires for the job "ticketing" alone.
rule_files: [alerts.yml]
tests:
  - name: a service is down when none of its servers answers, and neither monitors nor other services count
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing", instance="b"}', values: 0x9}
      - {series: 'up{job="ticketing-partly", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing-partly", instance="b"}', values: 1x9}
      - {series: 'up{job="ticketing-partly-monitor", instance="m"}', values: 0x9}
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
      - {series: 'up{job="ticketing-down-monitor", instance="m"}', values: 1 1 stale}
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

  - name: a cluster without a leader is reported, an election or a leader that only Prometheus cannot reach is not
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_role{job="ticketing", instance="a", role="leader"}', values: 1 1 0x9}
      - {series: 'ticketing_cluster_role{job="ticketing", instance="b", role="leader"}', values: 0x9}
      - {series: 'ticketing_cluster_role{job="election", instance="a", role="leader"}', values: 1 1 0x9}
      - {series: 'ticketing_cluster_role{job="election", instance="b", role="leader"}', values: 0 0 0 1x9}
      - {series: 'ticketing_ready{job="ticketing", instance="b"}', values: 1 1 0x9}
      - {series: 'ticketing_cluster_role{job="firewalled", instance="b", role="leader"}', values: 0x9}
      - {series: 'ticketing_ready{job="firewalled", instance="b"}', values: 1x9}
    alert_rule_test:
      - {alertname: TicketingNoLeader, eval_time: 2m, exp_alerts: []}
      - alertname: TicketingNoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'ticketing has no leader and grants no locks. Bring a majority of its nodes back.'}

  - name: a server that serves nobody is reported with what it waits for, a short stall or a replaced leader is not
    interval: 15s
    input_series:
      - {series: 'ticketing_stalled_seconds{job="ticketing", instance="a", step="commit"}', values: 0+15x9}
      - {series: 'ticketing_stalled_seconds{job="ticketing", instance="a", step="disk"}', values: 0+15x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_stalled_seconds{job="loop", instance="a", step="loop"}', values: 0+15x9}
      - {series: 'ticketing_cluster_role{job="loop", instance="a", role="leader"}', values: 1x9}
      - {series: 'ticketing_stalled_seconds{job="start", instance="a", step="commit"}', values: 0+15x9}
      - {series: 'ticketing_stalled_seconds{job="start", instance="a", step="start"}', values: 0+15x9}
      - {series: 'ticketing_stalled_seconds{job="commit", instance="a", step="commit"}', values: 0+15x9}
      - {series: 'ticketing_cluster_flush_seconds{job="stopped", instance="a"}', values: 0 0 9 stale}
      - {series: 'ticketing_cluster_role{job="stopped", instance="a", role="leader"}', values: 1 1 0 stale}
      - {series: 'ticketing_cluster_flush_seconds{job="follower", instance="a"}', values: 0 0 9 stale}
      - {series: 'ticketing_cluster_role{job="follower", instance="a", role="leader"}', values: 0 0 0 stale}
      - {series: 'ticketing_cluster_role{job="follower", instance="b", role="leader"}', values: 1x9}
      - {series: 'ticketing_cluster_flush_seconds{job="slow", instance="a"}', values: 4x9}
      - {series: 'ticketing_stalled_seconds{job="short", instance="a", step="disk"}', values: 0 15 30 45 0x5}
      - {series: 'ticketing_stalled_seconds{job="slow", instance="a", step="commit"}', values: 8x9}
      - {series: 'ticketing_stalled_seconds{job="replaced", instance="a", step="loop"}', values: 0+15x9}
      - {series: 'ticketing_cluster_role{job="replaced", instance="a", role="leader"}', values: 1x9}
      - {series: 'ticketing_cluster_role{job="replaced", instance="b", role="leader"}', values: 0 1x8}
    alert_rule_test:
      - {alertname: TicketingStalled, eval_time: 45s, exp_alerts: []}
      - alertname: TicketingStalled
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations:
              summary: ticketing grants no locks. The disk of a hangs.
              findings: http://m/findings
              runbook: &stalled docs/slow-or-stuck.md#stalled
          - exp_labels: {job: loop, severity: critical}
            exp_annotations: {summary: 'loop grants no locks. The thread for the locks hangs in a.', findings: '', runbook: *stalled}
          - exp_labels: {job: start, severity: critical}
            exp_annotations: {summary: 'start grants no locks. a is still starting.', findings: '', runbook: *stalled}
          - exp_labels: {job: stopped, severity: critical}
            exp_annotations: {summary: 'stopped grants no locks. The disk of a hung when it was last seen.', findings: '', runbook: *stalled}
          - exp_labels: {job: commit, severity: critical}
            exp_annotations: {summary: 'commit grants no locks. It cannot commit.', findings: '', runbook: *stalled}

  - name: a stall that only a monitor sees is one alert, even if it blinds that monitor
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 0x5 1x3}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", subject="n0", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", subject="n0", severity="critical"}', values: _ 1x5 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", subject="n0", title="T", link="l"}', values: 1x6 stale}
    alert_rule_test:
      - alertname: TicketingStalled
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'ticketing grants no locks. T.', findings: 'http://m/findings', runbook: *stalled}
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertname=~".+", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingStalled"}', value: 5}

  - name: a stall ends when the server is ready again, although its monitor stays blind or away
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 1 0x7}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", subject="n0", severity="critical"}', values: 1x2 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", subject="n0", title="T", link="l"}', values: 1x2 stale}
      - {series: 'ticketing_ready{job="ticketing", instance="leader"}', values: 0x4 1x4}
      - {series: 'ticketing_ready{job="ticketing", instance="follower"}', values: 1x9}
      - {series: 'ticketing_cluster_role{job="ticketing", instance="leader", role="leader"}', values: 1x9}
      - {series: 'ticketing_cluster_role{job="ticketing", instance="follower", role="leader"}', values: 0x9}
    promql_expr_test:
      - expr: &pages group by (alertname) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="TicketingStalled"}', value: 1}]
      - expr: *pages
        eval_time: 9m
        exp_samples: [{labels: '{alertname="TicketingNotMonitored"}', value: 1}]

  - name: a lock-out, in which the server stays ready, goes on through a missed scrape of its monitor
    interval: 15s
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x19 0 1x20}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x19 stale 1x20}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="n0", severity="critical"}', values: 1x19 stale 1x20}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="n0", title="T", link="l"}', values: 1x19 stale 1x20}
      - {series: 'ticketing_ready{job="ticketing", instance="a"}', values: 1x41}
    promql_expr_test:
      - expr: *pages
        eval_time: 5m
        exp_samples: [{labels: '{alertname="TicketingStalled"}', value: 1}]
      - expr: *pages
        eval_time: 6m
        exp_samples: [{labels: '{alertname="TicketingStalled"}', value: 1}]

  - name: a disk that hangs during a lock-out is a second alert, also if only a blind monitor sees it
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x4 0 0 1x2}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="a", severity="critical"}', values: 1x4 stale _ 1x2}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="a", title="L", link="l"}', values: 1x4 stale _ 1x2}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", subject="a", severity="critical"}', values: _ _ _ 1x3 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", subject="a", title="Disk hangs", link="l"}', values: _ _ _ 1x3 stale}
    alert_rule_test:
      - alertname: TicketingStalled
        eval_time: 2m
        exp_alerts:
          - &lock-out
            exp_labels: {job: ticketing, severity: critical, kind: lock-out}
            exp_annotations:
              summary: ticketing grants no locks, and refuses the connections of its clients. Check the client tokens and TLS.
              findings: http://m/findings
              runbook: *stalled
      - alertname: TicketingStalled
        eval_time: 4m
        exp_alerts: &both
          - *lock-out
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'ticketing grants no locks. Disk hangs.', findings: 'http://m/findings', runbook: *stalled}
      - {alertname: TicketingStalled, eval_time: 6m, exp_alerts: *both}
      - {alertname: TicketingStalled, eval_time: 8m, exp_alerts: [*lock-out]}

  - name: server certificates that have expired are one alert, and an issuer's is none
    interval: 1m
    input_series:
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="ticketing", instance="a", use="server"}', values: 150x9}
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="ticketing", instance="b", use="server"}', values: 150x9}
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="issuer", instance="a", use="chain"}', values: 150x9}
    alert_rule_test:
      - {alertname: TicketingCertificateExpired, eval_time: 2m, exp_alerts: []}
      - alertname: TicketingCertificateExpired
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'A server certificate of ticketing has expired, so clients cannot connect. Renew it.'}

  - name: the clients that an expired certificate locks out are no second page, but a disk that hangs meanwhile is one
    interval: 1m
    input_series:
      - {series: 'ticketing_certificate_expiry_timestamp_seconds{job="ticketing", instance="a", use="server"}', values: 30x9}
      - {series: 'ticketing_stalled_seconds{job="ticketing", instance="a", step="disk"}', values: 0x5 60+60x3}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="a", severity="critical"}', values: _ _ 1x7}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="stalled", cause="lock-out", subject="a", title="T", link="l"}', values: _ _ 1x7}
    alert_rule_test:
      - {alertname: TicketingStalled, eval_time: 5m, exp_alerts: []}
      - alertname: TicketingStalled
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations: {summary: 'ticketing grants no locks. The disk of a hangs.', findings: 'http://m/findings', runbook: *stalled}

  - name: the node that is away is named, unless all are
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing", instance="b"}', values: 0x9}
      - {series: 'up{job="ticketing-down", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'up{job="ticketing-monitor", instance="n"}', values: 0x9}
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

  - name: the mean wait is recorded for each job
    interval: 1m
    input_series:
      - {series: 'ticketing_wait_seconds_sum{job="ticketing", instance="a"}', values: 0+120x9}
      - {series: 'ticketing_wait_seconds_count{job="ticketing", instance="a"}', values: 0+60x9}
    promql_expr_test:
      - {expr: 'job:ticketing_wait_seconds:mean5m', eval_time: 9m, exp_samples: [{labels: 'job:ticketing_wait_seconds:mean5m{job="ticketing"}', value: 2}]}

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

  - name: an incident is one alert while its text and its cause change, and ends with it
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_incident{job="ticketing-monitor", instance="m", subject="pay:*", team="Payments"}', values: _ 1 1 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", subject="pay:*", team="Payments", summary="Hangs.", advice="Ask.", cause="hanging-holder", link="old"}', values: _ 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", subject="pay:*", team="Payments", summary="Died.", advice="Release.", cause="dead-holder", link="new"}', values: _ _ 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", subject="pay:*", team="Payments", summary="Quiet.", advice="Watch.", link="new"}', values: _ _ _ _ 1 stale}
    alert_rule_test:
      - {alertname: TicketingIncident, eval_time: 0m, exp_alerts: []}
      - alertname: TicketingIncident
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: ticketing, subject: "pay:*", team: Payments, severity: critical}
            exp_annotations:
              summary: Hangs.
              advice: Ask.
              link: old
              command: ticketing console "old"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#hanging-holder
      - alertname: TicketingIncident
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, subject: "pay:*", team: Payments, severity: critical}
            exp_annotations:
              summary: Died.
              advice: Release.
              link: new
              command: ticketing console "new"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#dead-holder
      - alertname: TicketingIncident
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: ticketing, subject: "pay:*", team: Payments, severity: critical}
            exp_annotations:
              summary: Quiet.
              advice: Watch.
              link: new
              command: ticketing console "new"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#incident
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="TicketingIncident", alertstate="firing"}[2h])
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing", subject="pay:*", team="Payments"}', value: 4}

  - name: an incident outlasts a monitor that restarts, dies or goes blind, and only one that observes ends it
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-restarted-monitor", instance="m"}', values: 1 1 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-restarted-monitor", instance="m"}', values: 1 1 stale 0 1x9}
      - {series: 'ticketing_incident{job="ticketing-restarted-monitor", instance="m", subject="k"}', values: 1 1 stale _ 1x9}
      - {series: 'ticketing_incident_info{job="ticketing-restarted-monitor", instance="m", subject="k", summary="S", advice="A", link="l"}', values: 1 1 stale _ 1x9}
      - {series: 'up{job="ticketing-healed-monitor", instance="m"}', values: 1 1 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-healed-monitor", instance="m"}', values: 1 1 stale 0 1x9}
      - {series: 'ticketing_incident{job="ticketing-healed-monitor", instance="m", subject="k"}', values: 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-healed-monitor", instance="m", subject="k", summary="S", advice="A", link="l"}', values: 1 1 stale}
      - {series: 'up{job="ticketing-dead-monitor", instance="m"}', values: 1 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-dead-monitor", instance="m"}', values: 1 1 stale}
      - {series: 'ticketing_incident{job="ticketing-dead-monitor", instance="m", subject="k"}', values: 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-dead-monitor", instance="m", subject="k", summary="S", advice="A", link="l"}', values: 1 1 stale}
      - {series: 'ticketing_incident{job="ticketing-dead-monitor", instance="m", subject="ended"}', values: 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-dead-monitor", instance="m", subject="ended", summary="S", advice="A", link="l"}', values: 1 stale}
      - {series: 'up{job="ticketing-blind-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-blind-monitor", instance="m"}', values: 1 1 0x9}
      - {series: 'ticketing_incident{job="ticketing-blind-monitor", instance="m", subject="k"}', values: 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-blind-monitor", instance="m", subject="k", summary="S", advice="A", link="l"}', values: 1 1 stale}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="TicketingIncident", alertstate="firing"}[2h])
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing-restarted", subject="k"}', value: 10}
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing-healed", subject="k"}', value: 4}
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing-dead", subject="k"}', value: 10}
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing-dead", subject="ended"}', value: 1}
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing-blind", subject="k"}', value: 10}

  - name: two monitors give one alert for an incident, and a blind one does not keep it open
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 1 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="n"}', values: 1x9}
      - {series: 'ticketing_incident{job="ticketing-monitor", instance="m", subject="k"}', values: 1x9}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", subject="k", summary="S", advice="A", link="l"}', values: 1x9}
      - {series: 'ticketing_incident{job="ticketing-monitor", instance="n", subject="k"}', values: _ 1 1 1 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="n", subject="k", summary="Other.", advice="B", cause="leak", link="n"}', values: _ 1 1 1 1 stale}
    alert_rule_test:
      - alertname: TicketingIncident
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, subject: k, severity: critical}
            exp_annotations:
              summary: S
              advice: A
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#incident
      - alertname: TicketingIncident
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, subject: k, severity: critical}
            exp_annotations:
              summary: Other.
              advice: B
              link: n
              command: ticketing console "n"
              findings: http://n/findings
              runbook: docs/slow-or-stuck.md#leak
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="TicketingIncident", alertstate="firing"}[2h])
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing", subject="k"}', value: 5}

  - name: the incident of the service has its own text, and an old text that Prometheus did not see end gives way
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_incident{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", summary="Old.", advice="Release.", link="l"}', values: 1}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", summary="S", advice="A", link="l"}', values: _ 1x9}
      - {series: 'ticketing_incident{job="ticketing-monitor", instance="m", subject="k"}', values: 1 stale}
      - {series: 'ticketing_incident_info{job="ticketing-monitor", instance="m", subject="k", summary="Other.", advice="B", link="k"}', values: 1 stale}
    alert_rule_test:
      - alertname: TicketingIncident
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations:
              summary: S
              advice: A
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#incident
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="TicketingIncident", alertstate="firing"}[2h])
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing"}', value: 10}
          - {labels: '{alertname="TicketingIncident", alertstate="firing", severity="critical", job="ticketing", subject="k"}', value: 1}

  - name: a warning is an alert at once, with its key as text, and ends with its finding
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m:9474"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m:9474"}', values: 1x9}
      - series: 'ticketing_finding{job="ticketing-monitor", instance="m:9474", kind="hanging-holder", subject="a\"b\\c''{{.}}é\ufffd", team="Pay \"EU\"", severity="warning"}'
        values: _ 1 1 stale
      - series: 'ticketing_finding_info{job="ticketing-monitor", instance="m:9474", kind="hanging-holder", subject="a\"b\\c''{{.}}é\ufffd", team="Pay \"EU\"",
          title="Hanging holder: a\"b\\c", link="ticketing://db7?key=a%22b%5Cc&at=1"}'
        values: _ 1 1 stale
    alert_rule_test:
      - {alertname: TicketingWarningFinding, eval_time: 0m, exp_alerts: []}
      - alertname: TicketingWarningFinding
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: hanging-holder, subject: "a\"b\\c'{{.}}é\ufffd", team: 'Pay "EU"', severity: warning}
            exp_annotations:
              summary: 'Hanging holder: a"b\c'
              link: ticketing://db7?key=a%22b%5Cc&at=1
              command: ticketing console "ticketing://db7/key=a~22b~5Cc/at=1"
              findings: http://m:9474/findings
              runbook: docs/slow-or-stuck.md#hanging-holder
      - {alertname: TicketingCriticalFinding, eval_time: 1m, exp_alerts: []}
      - {alertname: TicketingWarningFinding, eval_time: 3m, exp_alerts: []}

  - name: the alert follows the severity, and a notice is none
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="restart", severity="notice"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="restart", title="T", link="l"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="restart", severity="warning"}', values: _ 1 stale}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="restart", severity="critical"}', values: _ _ 1x7}
    promql_expr_test:
      - expr: sum by (severity) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 2m
        exp_samples:
          - {labels: '{severity="warning"}', value: 1}
          - {labels: '{severity="critical"}', value: 1}
    alert_rule_test:
      - alertname: TicketingCriticalFinding
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: restart, severity: critical}
            exp_annotations:
              summary: T
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#restart

  - name: an alert outlasts a restart of the monitor without a gap, and gets the new link
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1 1 0 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 1 stale _ 0 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1 1 stale _ _ 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="old"}', values: 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="new"}', values: _ _ _ _ _ 1 1 stale}
    promql_expr_test:
      - expr: sum by (subject) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{subject="k"}', value: 7}
    alert_rule_test:
      - alertname: TicketingWarningFinding
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: old
              command: ticketing console "old"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak
      - alertname: TicketingWarningFinding
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: new
              command: ticketing console "new"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak
      - {alertname: TicketingWarningFinding, eval_time: 7m, exp_alerts: []}

  - name: a monitor that is dead, gone or blind neither ends an alert nor brings one back
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-dead-monitor", instance="m"}', values: 1 1 0x60}
      - {series: 'ticketing_monitor_observing{job="ticketing-dead-monitor", instance="m"}', values: 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-dead-monitor", instance="m", kind="leak", subject="active", severity="warning"}', values: 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-dead-monitor", instance="m", kind="leak", subject="active", title="T", link="l"}', values: 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-dead-monitor", instance="m", kind="leak", subject="ended", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-dead-monitor", instance="m", kind="leak", subject="ended", title="T", link="l"}', values: 1 stale}
      - {series: 'up{job="ticketing-gone-monitor", instance="m"}', values: 1 1 stale}
      - {series: 'ticketing_monitor_observing{job="ticketing-gone-monitor", instance="m"}', values: 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-gone-monitor", instance="m", kind="leak", subject="active", severity="warning"}', values: 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-gone-monitor", instance="m", kind="leak", subject="active", title="T", link="l"}', values: 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-gone-monitor", instance="m", kind="leak", subject="ended", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-gone-monitor", instance="m", kind="leak", subject="ended", title="T", link="l"}', values: 1 stale}
      - {series: 'up{job="ticketing-blind-monitor", instance="m"}', values: 1x60}
      - {series: 'ticketing_monitor_observing{job="ticketing-blind-monitor", instance="m"}', values: 1 1 0x60}
      - {series: 'ticketing_finding{job="ticketing-blind-monitor", instance="m", kind="leak", subject="active", severity="warning"}', values: 1x60}
      - {series: 'ticketing_finding_info{job="ticketing-blind-monitor", instance="m", kind="leak", subject="active", title="T", link="l"}', values: 1x60}
      - {series: 'ticketing_finding{job="ticketing-blind-monitor", instance="m", kind="leak", subject="ended", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-blind-monitor", instance="m", kind="leak", subject="ended", title="T", link="l"}', values: 1 stale}
    promql_expr_test:
      - expr: sum by (job, subject) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 59m
        exp_samples:
          - {labels: '{job="ticketing-dead", subject="active"}', value: 60}
          - {labels: '{job="ticketing-dead", subject="ended"}', value: 1}
          - {labels: '{job="ticketing-gone", subject="active"}', value: 60}
          - {labels: '{job="ticketing-gone", subject="ended"}', value: 1}
          - {labels: '{job="ticketing-blind", subject="active"}', value: 60}
          - {labels: '{job="ticketing-blind", subject="ended"}', value: 1}

  - name: a finding that ended while the monitor was away ends when the monitor observes again
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 stale 0 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="l"}', values: 1 stale}
    promql_expr_test:
      - expr: sum by (subject) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{subject="k"}', value: 3}

  - name: the alerts of a service that was removed end after a day
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1 stale}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 stale}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="l"}', values: 1 stale}
    alert_rule_test:
      - alertname: TicketingWarningFinding
        eval_time: 23h
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak
      - {alertname: TicketingWarningFinding, eval_time: 25h, exp_alerts: []}

  - name: two monitors give one alert, with the higher severity
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="n"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="l"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="n", kind="leak", subject="k", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="n", kind="leak", subject="k", title="T", link="other"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="n", kind="leak", subject="k", severity="critical"}', values: _ 1x9}
    alert_rule_test:
      - alertname: TicketingWarningFinding
        eval_time: 0m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak
      - {alertname: TicketingWarningFinding, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingCriticalFinding
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: critical}
            exp_annotations:
              summary: T
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak

  - name: what a blind monitor saw last counts neither beside a second monitor, nor while that one restarts
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="n"}', values: 1 1 1 1 stale 0 1x4}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="l"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="n", kind="leak", subject="k", severity="warning"}', values: 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="n", kind="leak", subject="k", title="T", link="l"}', values: 1 1 stale}
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertname=~".+", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingWarningFinding"}', value: 2}

  - name: each service has its own alert, which another service's monitor does not end
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'up{job="ticketing-eu-monitor", instance="e"}', values: 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-eu-monitor", instance="e"}', values: 1 stale}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="l"}', values: 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-eu-monitor", instance="e", kind="leak", subject="k", severity="warning"}', values: 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-eu-monitor", instance="e", kind="leak", subject="k", title="T", link="eu"}', values: 1 stale}
    alert_rule_test:
      - alertname: TicketingWarningFinding
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: ticketing, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: l
              command: ticketing console "l"
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#leak
          - exp_labels: {job: ticketing-eu, kind: leak, subject: k, severity: warning}
            exp_annotations:
              summary: T
              link: eu
              command: ticketing console "eu"
              findings: http://e/findings
              runbook: docs/slow-or-stuck.md#leak
    promql_expr_test:
      - expr: sum by (job) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{job="ticketing"}', value: 2}
          - {labels: '{job="ticketing-eu"}', value: 10}

  - name: an old link that Prometheus did not see end causes no error
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="leak", subject="k", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="old"}', values: 1}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="leak", subject="k", title="T", link="new"}', values: _ 1x9}
    promql_expr_test:
      - expr: sum by (subject) (count_over_time(ALERTS{alertname=~".*Finding", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{subject="k"}', value: 10}

  - name: a finding about a node is an alert only where the servers' own alerts cannot report it
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing-relayed-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-relayed-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="node-down", subject="k", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="node-down", subject="k", title="T", link="l"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-relayed-monitor", instance="m", kind="node-down", subject="k", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-relayed-monitor", instance="m", kind="node-down", subject="k", title="T", link="l"}', values: 1x9}
    promql_expr_test:
      - expr: sum by (job) (count_over_time(ALERTS{alertname=~".+", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{job="ticketing-relayed"}', value: 10}

  - name: a broken link between two followers is a ticket, because the leader misses neither
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="node-down", subject="n1,n2", severity="warning"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="node-down", subject="n1,n2", title="T", link="l"}', values: 1x9}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingWarningFinding"}', value: 1}

  - name: without the servers' metrics, a lost leader is one alert until a monitor observes again
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 0 0 0 0 0 1x9}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="no-leader", subject="a,b", severity="critical"}', values: _ 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="no-leader", subject="a,b", title="T", link="l"}', values: _ 1 1 stale}
      - {series: 'ticketing_finding{job="ticketing-monitor", instance="m", kind="no-leader", subject="a", severity="critical"}', values: _ _ _ 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-monitor", instance="m", kind="no-leader", subject="a", title="T", link="l"}', values: _ _ _ 1 stale}
      - {series: 'ticketing_monitor_observing{job="ticketing-pair-monitor", instance="m"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-pair-monitor", instance="n"}', values: 0x9}
      - {series: 'ticketing_finding{job="ticketing-pair-monitor", instance="n", kind="no-leader", subject="a", severity="critical"}', values: 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-pair-monitor", instance="n", kind="no-leader", subject="a", title="T", link="l"}', values: 1x9}
    promql_expr_test:
      - expr: sum by (job, subject) (count_over_time(ALERTS{alertname="TicketingCriticalFinding", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{job="ticketing", subject="a,b"}', value: 2}
          - {labels: '{job="ticketing", subject="a"}', value: 3}
      - expr: count_over_time(ALERTS{alertname="TicketingNotMonitored", job="ticketing"}[2h])
        eval_time: 9m
        exp_samples: []

  - name: a blind monitor is reported, one that starts or has a partner is not
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 0x9}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="names", reason="Another fault."}', values: 1x9}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="sight", reason="The token is wrong."}', values: 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-starting-monitor", instance="m"}', values: 0 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-pair-monitor", instance="m"}', values: 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-pair-monitor", instance="n"}', values: 1x9}
    alert_rule_test:
      - {alertname: TicketingNotMonitored, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingNotMonitored
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations:
              summary: The monitor of ticketing cannot see the locks. The token is wrong. Meanwhile, no incident or finding raises or ends an alert.
              findings: http://m/findings
              runbook: docs/slow-or-stuck.md#the-monitor-is-blind-or-missing

  - name: a service that never had a monitor is reported
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 1x9}
      - {series: 'up{job="other", instance="a"}', values: 1x9}
    alert_rule_test:
      - {alertname: TicketingNotMonitored, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingNotMonitored
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: critical}
            exp_annotations:
              summary: >-
                No monitor of ticketing answers Prometheus. Start one, and scrape it as the job ticketing-monitor.
                Meanwhile, no incident or finding raises or ends an alert.
              findings: ''
              runbook: docs/slow-or-stuck.md#the-monitor-is-blind-or-missing

  - name: a monitor that is killed, is gone or keeps crashing causes one alert, and none about the servers
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-killed", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing-killed-monitor", instance="m"}', values: 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-killed-monitor", instance="m"}', values: 1 stale}
      - {series: 'up{job="ticketing-gone", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing-gone-monitor", instance="m"}', values: 1 stale}
      - {series: 'ticketing_monitor_observing{job="ticketing-gone-monitor", instance="m"}', values: 1 stale}
      - {series: 'up{job="ticketing-crashing", instance="a"}', values: 1x9}
      - {series: 'up{job="ticketing-crashing-monitor", instance="m"}', values: 1 0 1 0 1 0 1 0 1 0}
      - {series: 'ticketing_monitor_observing{job="ticketing-crashing-monitor", instance="m"}', values: 1 stale 0 stale 0 stale 0 stale 0 stale}
    promql_expr_test:
      - expr: sum by (alertname, job) (count_over_time(ALERTS{alertname=~".+", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingNotMonitored", job="ticketing-killed"}', value: 7}
          - {labels: '{alertname="TicketingNotMonitored", job="ticketing-gone"}', value: 7}
          - {labels: '{alertname="TicketingNotMonitored", job="ticketing-crashing"}', value: 7}

  - name: an outage causes one alert, and leaves the monitor time to reconnect
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing-down", instance="a"}', values: 1 0 0 0 0 0 1x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-down-monitor", instance="m"}', values: 1 0 0 0 0 0 0 1x9}
      - {series: 'ticketing_finding{job="ticketing-down-monitor", instance="m", kind="unreachable", subject="k", severity="warning"}', values: _ 1 1 1 1 1 1 stale}
      - {series: 'ticketing_finding_info{job="ticketing-down-monitor", instance="m", kind="unreachable", subject="k", title="T", link="l"}', values: _ 1 1 1 1 1 1 stale}
      - {series: 'up{job="ticketing-gone", instance="a"}', values: 1 1 stale}
      - {series: 'ticketing_monitor_observing{job="ticketing-gone-monitor", instance="m"}', values: 1 0x9}
      - {series: 'up{job="ticketing-leaderless", instance="a"}', values: 1x9}
      - {series: 'ticketing_cluster_role{job="ticketing-leaderless", instance="a", role="leader"}', values: 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-leaderless-monitor", instance="m"}', values: 1 0x9}
      - {series: 'ticketing_finding{job="ticketing-leaderless-monitor", instance="m", kind="no-leader", subject="k", severity="critical"}', values: _ 1x9}
      - {series: 'ticketing_finding_info{job="ticketing-leaderless-monitor", instance="m", kind="no-leader", subject="k", title="T", link="l"}', values: _ 1x9}
    promql_expr_test:
      - expr: sum by (alertname, job) (count_over_time(ALERTS{alertname=~".+", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TicketingDown", job="ticketing-down"}', value: 4}
          - {labels: '{alertname="TicketingTargetsMissing", job="ticketing-gone"}', value: 6}
          - {labels: '{alertname="TicketingNoLeader", job="ticketing-leaderless"}', value: 8}

  - name: servers that do not answer Prometheus do not hide a monitor that dies
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="a"}', values: 0x9}
      - {series: 'up{job="ticketing-monitor", instance="m"}', values: 1 1 1 0x9}
      - {series: 'ticketing_monitor_observing{job="ticketing-monitor", instance="m"}', values: 1 1 1 stale}
    promql_expr_test:
      - expr: sum by (job) (count_over_time(ALERTS{alertname="TicketingNotMonitored", alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{job="ticketing"}', value: 5}

  - name: a table of names that stays unreadable is reported, one that is being edited is not
    interval: 1m
    input_series:
      - {series: 'ticketing_monitor_names_valid{job="ticketing-monitor", instance="m"}', values: 0x20}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="names", reason="The file is empty."}', values: 1x20}
      - {series: 'ticketing_monitor_names_valid{job="ticketing-edited-monitor", instance="m"}', values: 0x5 1x15}
      - {series: 'ticketing_monitor_names_valid{job="ticketing-older-monitor", instance="m"}', values: 0x20}
    alert_rule_test:
      - {alertname: TicketingNamesUnreadable, eval_time: 9m, exp_alerts: []}
      - alertname: TicketingNamesUnreadable
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations:
              summary: The monitor of ticketing cannot read its table of names, so alerts may reach the wrong team. The file is empty.
              runbook: docs/slow-or-stuck.md#the-monitor-cannot-read-its-names
          # This series has no reason.
          - exp_labels: {job: ticketing-older, severity: warning}
            exp_annotations:
              summary: The monitor of ticketing-older cannot read its table of names, so alerts may reach the wrong team. Its log gives the reason.
              runbook: docs/slow-or-stuck.md#the-monitor-cannot-read-its-names

  - name: a monitor whose output stays lost is reported with the reason, even if that changes
    interval: 1m
    input_series:
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="output", reason="Nobody reads it."}', values: 1 stale}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="output", reason="The pipe is broken."}', values: _ 1x9}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-brief-monitor", instance="m", lost="output", reason="R"}', values: 1 1 stale}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-blind-monitor", instance="m", lost="sight", reason="R"}', values: 1x9}
    alert_rule_test:
      - {alertname: TicketingOutputLost, eval_time: 1m, exp_alerts: []}
      - alertname: TicketingOutputLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations:
              summary: A monitor of ticketing has lost its output. The pipe is broken.
              runbook: docs/slow-or-stuck.md#the-monitor-has-lost-its-output

  - name: a monitor whose diagnosis has failed is reported with the reason
    interval: 1m
    input_series:
      - {series: 'ticketing_monitor_fault_info{job="ticketing-monitor", instance="m", lost="diagnosis", reason="A check fails."}', values: 1x9}
      - {series: 'ticketing_monitor_fault_info{job="ticketing-brief-monitor", instance="m", lost="diagnosis", reason="R"}', values: 1 1 stale}
    alert_rule_test:
      - alertname: TicketingDiagnosisFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: ticketing, severity: warning}
            exp_annotations:
              summary: A monitor of ticketing may miss problems. A check fails.
              runbook: docs/slow-or-stuck.md#the-diagnosis-has-an-internal-error

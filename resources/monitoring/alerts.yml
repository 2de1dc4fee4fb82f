# Prometheus alert rules for Ticketing. A job is one cluster or one single server, and its name begins with "ticketing". The job of
# its monitors has the same name with "-monitor" at the end. Every alert has the servers' job as its label. See docs/monitoring.md.
# A critical alert is worth a page, and a warning is worth a ticket.
groups:
  - name: ticketing
    rules:
      - record: job:ticketing_wait_seconds:mean5m
        expr: sum by (job) (rate(ticketing_wait_seconds_sum[5m])) / sum by (job) (rate(ticketing_wait_seconds_count[5m]))

      # Service discovery removes a target that is gone, together with its "up" series. This series remembers a job for one day.
      - record: job:ticketing_targets:present1d
        expr: group by (job) (last_over_time(up{job=~"ticketing.*"}[1d]))

      - alert: TicketingDown
        expr: max by (job) (up{job=~"ticketing.*", job!~".*-monitor"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No server of {{ $labels.job }} answers Prometheus. Check the servers with "ticketing doctor".'

      # If there is no Ticketing job at all, this alert fires without a job label.
      - alert: TicketingTargetsMissing
        expr: |
          (job:ticketing_targets:present1d{job!~".*-monitor"} unless on (job) up{job=~"ticketing.*"})
          or on () absent(up{job=~"ticketing.*"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'Prometheus knows no server of {{ or $labels.job "Ticketing" }}. Check the servers and their service discovery.'

      # A node that is ready has a leader, even if Prometheus cannot reach that leader.
      - alert: TicketingNoLeader
        expr: max by (job) (ticketing_cluster_role{role="leader"}) == 0 unless on (job) ticketing_ready == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.job }} has no leader and grants no locks. Bring a majority of its nodes back.'

      - alert: TicketingNodeAway
        expr: up{job=~"ticketing.*", job!~".*-monitor"} == 0 and on (job) up == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not answer Prometheus. Start it before another node is lost.'

      # Uses the leader's count of voters, because a node that Prometheus reaches may still be cut off from the other nodes.
      - alert: TicketingVoterMissing
        expr: |
          max by (job) (
            (ticketing_cluster_members - ticketing_cluster_voters)
            and on (job, instance) ticketing_cluster_role{role="leader"} == 1
          ) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Not all nodes of {{ $labels.job }} vote. Run "ticketing members list" to see which do not.'

      - alert: TicketingNotReady
        expr: ticketing_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is not ready. Its /health/ready endpoint gives the reason.'

      - alert: TicketingDiskLow
        expr: ticketing_cluster_disk_free_bytes < 2 ^ 30
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has less than 1 GiB left and stops when its disk is full. Free some disk space.'

      - alert: TicketingDiskSlow
        expr: quantile_over_time(0.5, ticketing_cluster_flush_seconds[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Flushes at {{ $labels.instance }} take over 100 ms. Move its data directory to a separate disk.'

      # Open connections go on working, but no client can connect to this server any more.
      - alert: TicketingCertificateExpired
        expr: group by (job) (ticketing_certificate_expiry_timestamp_seconds{use="server"} < time())
        labels: {severity: critical}
        annotations:
          summary: 'A server certificate of {{ $labels.job }} has expired, so clients cannot connect. Renew it.'

      - alert: TicketingCertificateExpiring
        expr: ticketing_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A certificate of {{ $labels.instance }} expires in less than 14 days. Renew it.'

      # The rules below pass on what "ticketing monitor" has found. They depend on the rules above, so they stay in this group.

      # The value is 1 if a monitor of the job observes it, 0 if its monitors are blind, and -1 if none answers.
      - record: job:ticketing_monitor_observing:max
        expr: |
          max by (job) (label_replace(ticketing_monitor_observing{job=~".*-monitor"}, "job", "$1", "job", "(.*)-monitor"))
          or -label_replace(job:ticketing_targets:present1d{job=~".*-monitor"}, "job", "$1", "job", "(.*)-monitor")
          or -job:ticketing_targets:present1d{job!~".*-monitor"}

      # The incidents of the monitors that observe. While none does, the series repeat their own last value, so that a monitor that
      # restarts, dies or goes blind ends no alert. A range such as [5m] would also bring back incidents that have ended.
      # The rule reads ticketing_monitor_observing itself, because a scrape can arrive after the rule above has been evaluated.
      # After a restart of Prometheus, an incident can have an old and a new text for five minutes, of which topk keeps the new one.
      - record: job:ticketing_incident:last_known
        expr: |
          label_replace(
            (ticketing_incident and on (job, instance) ticketing_monitor_observing == 1)
            * on (job, instance, subject, team) group_left (summary, advice, cause, link)
            (ticketing_incident_info and topk by (job, instance, subject, team) (1, timestamp(ticketing_incident_info))),
            "job", "$1", "job", "(.*)-monitor"
          )
          or (
            (job:ticketing_incident:last_known and on (job) job:ticketing_monitor_observing:max)
            unless on (job) label_replace(ticketing_monitor_observing == 1, "job", "$1", "job", "(.*)-monitor")
          )

      # One alert for each incident, however many monitors report it. It has no "for", because the monitor has already waited.
      # The texts and the cause are looked up and are no labels, because they change, and new labels would be a new page.
      - alert: TicketingIncident
        expr: group by (job, subject, team) (job:ticketing_incident:last_known)
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query }}{{ . | sortByLabel "instance" | first | label "summary" }}{{ end }}
          advice: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query }}{{ . | sortByLabel "instance" | first | label "advice" }}{{ end }}
          link: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query }}{{ . | sortByLabel "instance" | first | label "link" }}{{ end }}
          command: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query -}}
            ticketing console "{{ . | sortByLabel "instance" | first | label "link" | reReplaceAll "[?&]" "/" | reReplaceAll "%" "~" }}"{{ end }}
          findings: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query -}}
            http://{{ . | sortByLabel "instance" | first | label "instance" }}/findings{{ end }}
          runbook: >-
            {{ with printf `job:ticketing_incident:last_known{job=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.subject $labels.team | query -}}
            docs/slow-or-stuck.md#{{ or (. | sortByLabel "instance" | first | label "cause") "incident" }}{{ end }}

      # The findings of the monitors that observe, which are kept in the same way as the incidents.
      # A cluster without a leader and a server that hangs blind their monitors, so those kinds are taken from blind monitors too.
      # After a restart of Prometheus, a finding can have an old and a new link for five minutes, of which topk keeps one.
      - record: job:ticketing_finding:last_known
        expr: |
          label_replace(
            (
              (ticketing_finding and on (job, instance) ticketing_monitor_observing == 1)
              or (ticketing_finding{kind=~"no-leader|stalled"} unless on (job) ticketing_monitor_observing == 1)
            )
            * on (job, instance, kind, cause, subject, team) group_left (title, link)
            topk by (job, instance, kind, cause, subject, team) (1, ticketing_finding_info),
            "job", "$1", "job", "(.*)-monitor"
          )
          or on (job, kind, cause) (
            (job:ticketing_finding:last_known and on (job) job:ticketing_monitor_observing:max)
            unless on (job) label_replace(ticketing_monitor_observing == 1, "job", "$1", "job", "(.*)-monitor")
          )

      # A server that answers but serves nobody. Its own metrics show that without a monitor, and only a monitor sees the followers'
      # disks of an idle cluster. A leader that hangs cannot report that it has been replaced, so another leader overrules it.
      # Nodes stop by themselves if their disks hang, so a cluster without a leader is judged by the flushes that were last seen.
      # A server or a leader that is ready overrules the last finding of a blind monitor, whose open page would swallow the next outage.
      - alert: TicketingStalled
        expr: |
          (
            group by (job) (ticketing_stalled_seconds > 30)
            unless on (job) (ticketing_cluster_role{role="leader"} == 1 unless on (job, instance) ticketing_stalled_seconds > 30)
          )
          or (
            group by (job) (last_over_time(ticketing_cluster_flush_seconds[5m]) > 3 and on (job, instance) last_over_time(ticketing_cluster_role[5m]))
            unless on (job) (ticketing_cluster_role{role="leader"} == 1 or ticketing_ready == 1)
          )
          or (
            group by (job) (job:ticketing_finding:last_known{kind="stalled", cause="", severity="critical"})
            unless on (job) (
              (ticketing_ready == 1 unless on (job, instance) ticketing_cluster_role{role="leader"} == 0)
              and on (job) max_over_time(job:ticketing_monitor_observing:max[2m]) < 1
            )
          )
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.job }} grants no locks.
            {{ $stalled := printf `ticketing_stalled_seconds{job=%+q, step=%%q} > 20` $labels.job -}}
            {{ with printf $stalled "loop" | query }}The thread for the locks hangs in {{ . | sortByLabel "instance" | first | label "instance" }}.
            {{- else }}{{ with printf $stalled "disk" | query }}The disk of {{ . | sortByLabel "instance" | first | label "instance" }} hangs.
            {{- else }}{{ with printf $stalled "start" | query }}{{ . | sortByLabel "instance" | first | label "instance" }} is still starting.
            {{- else }}{{ with printf `job:ticketing_finding:last_known{job=%+q, kind="stalled", cause=""}` $labels.job | query -}}
            {{ . | sortByLabel "instance" | first | label "title" }}.
            {{- else }}{{ with printf `last_over_time(ticketing_cluster_flush_seconds{job=%+q}[5m]) > 3` $labels.job | query -}}
            The disk of {{ . | sortByLabel "instance" | first | label "instance" }} hung when it was last seen.
            {{- else }}It cannot commit.{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
          findings: &findings >-
            {{ with printf `ticketing_monitor_observing{job=%+q}` (print $labels.job "-monitor") | query -}}
            http://{{ . | sortByLabel "instance" | first | label "instance" }}/findings{{ end }}
          runbook: docs/slow-or-stuck.md#stalled

      # A server that locks its clients out. The label "kind" keeps this out of the page of an outage, which needs another answer.
      # An expired certificate has a page of its own. Such a server is ready, so the alert ends if no monitor sees it for two minutes.
      - alert: TicketingStalled
        expr: |
          group by (job) (job:ticketing_finding:last_known{cause="lock-out", severity="critical"})
          unless on (job) ALERTS{alertname="TicketingCertificateExpired"}
          unless on (job) (
            (ticketing_ready == 1 unless on (job, instance) ticketing_cluster_role{role="leader"} == 0)
            and on (job) max_over_time(job:ticketing_monitor_observing:max[2m]) < 1
          )
        for: 30s
        labels: {severity: critical, kind: lock-out}
        annotations:
          summary: '{{ $labels.job }} grants no locks, and refuses the connections of its clients. Check the client tokens and TLS.'
          findings: *findings
          runbook: docs/slow-or-stuck.md#stalled

      # One series for each finding, however many monitors report it. If Prometheus scrapes the servers too, the alerts above
      # already report a lost leader or node, and a slow disk, but not a broken link between two followers, whose subject
      # names both. A stall that is not critical yet may still pass.
      - record: job:ticketing_finding:alerting
        expr: |
          group by (job, kind, severity, subject, team) (
            job:ticketing_finding:last_known{severity!="notice", kind!="stalled"}
            unless (job:ticketing_finding:last_known{kind=~"no-leader|node-down|slow-disk|unreachable"} and on (job) job:ticketing_targets:present1d)
            or job:ticketing_finding:last_known{severity!="notice", kind="node-down", subject=~".+,.+"}
          )

      # The finding alerts have no "for", because the diagnosis has already waited. The title and the link are looked up and are no
      # labels, because they can change while a finding lasts, and new labels would be a new alert.
      - alert: TicketingCriticalFinding
        expr: job:ticketing_finding:alerting{severity="critical"}
        annotations: &finding
          summary: >-
            {{ with printf `job:ticketing_finding:last_known{job=%+q, kind=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.kind $labels.subject $labels.team | query }}{{ . | sortByLabel "instance" | first | label "title" }}{{ end }}
          link: >-
            {{ with printf `job:ticketing_finding:last_known{job=%+q, kind=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.kind $labels.subject $labels.team | query }}{{ . | sortByLabel "instance" | first | label "link" }}{{ end }}
          command: >-
            {{ with printf `job:ticketing_finding:last_known{job=%+q, kind=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.kind $labels.subject $labels.team | query -}}
            ticketing console "{{ . | sortByLabel "instance" | first | label "link" | reReplaceAll "[?&]" "/" | reReplaceAll "%" "~" }}"{{ end }}
          findings: >-
            {{ with printf `job:ticketing_finding:last_known{job=%+q, kind=%+q, subject=%+q, team=%+q}`
            $labels.job $labels.kind $labels.subject $labels.team | query -}}
            http://{{ . | sortByLabel "instance" | first | label "instance" }}/findings{{ end }}
          runbook: docs/slow-or-stuck.md#{{ $labels.kind }}

      # Two monitors can disagree about the severity for a moment.
      - alert: TicketingWarningFinding
        expr: |
          job:ticketing_finding:alerting{severity="warning"}
          unless ignoring (severity) job:ticketing_finding:alerting{severity="critical"}
        annotations: *finding

      # Blind and missing monitors share one alert, because a monitor that keeps crashing is each of them in turn. An outage of the
      # service has its own alert and explains a blind monitor, but not a missing one.
      - alert: TicketingNotMonitored
        expr: |
          job:ticketing_monitor_observing:max < 1
          unless (
            job:ticketing_monitor_observing:max == 0
            and on (job) (
              ALERTS{alertname=~"Ticketing(Down|NoLeader|Stalled)", kind="", alertstate="firing"}
              or ALERTS{alertname="TicketingTargetsMissing"}
              or ALERTS{alertname="TicketingCriticalFinding", kind="no-leader"}
            )
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ if eq $value 0.0 }}The monitor of {{ $labels.job }} cannot see the locks.
            {{ with printf `ticketing_monitor_fault_info{job=%+q, lost="sight"}` (print $labels.job "-monitor") | query -}}
            {{ . | sortByLabel "instance" | first | label "reason" }}{{ else }}Its log gives the reason.{{ end }}
            {{- else }}No monitor of {{ $labels.job }} answers Prometheus. Start one, and scrape it as the job {{ $labels.job }}-monitor.
            {{- end }} Meanwhile, no incident or finding raises or ends an alert.
          findings: >-
            {{ with printf `ticketing_monitor_observing{job=%+q}` (print $labels.job "-monitor") | query -}}
            http://{{ . | sortByLabel "instance" | first | label "instance" }}/findings{{ end }}
          runbook: docs/slow-or-stuck.md#the-monitor-is-blind-or-missing

      - alert: TicketingNamesUnreadable
        expr: min by (job) (label_replace(ticketing_monitor_names_valid, "job", "$1", "job", "(.*)-monitor")) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            The monitor of {{ $labels.job }} cannot read its table of names, so alerts may reach the wrong team.
            {{ with printf `ticketing_monitor_fault_info{job=%+q, lost="names"}` (print $labels.job "-monitor") | query -}}
            {{ . | sortByLabel "instance" | first | label "reason" }}{{ else }}Its log gives the reason.{{ end }}
          runbook: docs/slow-or-stuck.md#the-monitor-cannot-read-its-names

      # This is only a warning, because the alerts above do not depend on the monitor's output.
      - alert: TicketingOutputLost
        expr: group by (job) (label_replace(ticketing_monitor_fault_info{lost="output"}, "job", "$1", "job", "(.*)-monitor"))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            A monitor of {{ $labels.job }} has lost its output.
            {{ with printf `ticketing_monitor_fault_info{job=%+q, lost="output"}` (print $labels.job "-monitor") | query -}}
            {{ . | sortByLabel "instance" | first | label "reason" }}{{ else }}Its log gives the reason.{{ end }}
          runbook: docs/slow-or-stuck.md#the-monitor-has-lost-its-output

      # This is only a warning, because a diagnosis that keeps failing makes its monitor blind, which pages.
      - alert: TicketingDiagnosisFailing
        expr: group by (job) (label_replace(ticketing_monitor_fault_info{lost="diagnosis"}, "job", "$1", "job", "(.*)-monitor"))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            A monitor of {{ $labels.job }} may miss problems.
            {{ with printf `ticketing_monitor_fault_info{job=%+q, lost="diagnosis"}` (print $labels.job "-monitor") | query -}}
            {{ . | sortByLabel "instance" | first | label "reason" }}{{ else }}Its log gives the reason.{{ end }}
          runbook: docs/slow-or-stuck.md#the-diagnosis-has-an-internal-error

# A Prometheus for one cluster whose nodes run with --metrics, and for its monitor. See docs/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # One job for each cluster or single server, with a name that begins with "ticketing".
  - job_name: ticketing
    static_configs:
      - targets: ["127.0.0.1:9464", "127.0.0.1:9465", "127.0.0.1:9466"]

  # Its monitors are a job of their own, whose name is that of the servers' job with "-monitor" at the end.
  - job_name: ticketing-monitor
    # Without this line, a target label called "team" would replace the team of each incident and finding.
    honor_labels: true
    static_configs:
      - targets: ["127.0.0.1:9474"]

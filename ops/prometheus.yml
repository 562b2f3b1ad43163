# Prometheus for one node on this machine: prometheus --config.file=ops/prometheus.yml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: suanpan
    # For nodes with TLS and keys. The role read is enough.
    # scheme: https
    # tls_config: {ca_file: /etc/prometheus/suanpan.crt}
    # authorization: {credentials_file: /etc/prometheus/suanpan.key}
    static_configs:
      # One entry for each standalone node, and one for each cluster with all its members and standbys.
      - targets: ["127.0.0.1:8711"]
        labels: {cluster: main}

# An example of Prometheus' configuration. Start every node with `--metrics ADDRESS` (docs/operate/monitoring.md).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alarms.yml

# One job for each cluster, with all of its nodes. The rules expect names that begin with "carillon".
scrape_configs:
  - job_name: carillon
    static_configs:
      - targets: ["n1.example.org:7690", "n2.example.org:7690", "n3.example.org:7690"]

  - job_name: carillon-staging
    static_configs:
      - targets: ["staging.example.org:7690"]

# Prometheus only shows the alarms. To be told of them, name an Alertmanager:
#
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["alertmanager.example.org:9093"]

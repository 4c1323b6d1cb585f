# An example Prometheus configuration. Start every node with `--metrics ADDRESS` and `--metrics-token-file FILE`,
# and replace TOKEN with the token in that file (see docs/operate/monitoring.md).
global:
  scrape_interval: 15s
  evaluation_interval: 15s
  external_labels:
    # Alarms link to the manual that this console serves.
    carillon_console: https://n1.example.org:7680

rule_files:
  - alarms.yml

# Use one job per cluster, and list all of its nodes. The rules expect job names that begin with "carillon".
scrape_configs:
  - job_name: carillon
    authorization: {credentials: TOKEN}
    static_configs:
      - targets: ["n1.example.org:7690", "n2.example.org:7690", "n3.example.org:7690"]

  - job_name: carillon-staging
    authorization: {credentials: TOKEN}
    static_configs:
      - targets: ["staging.example.org:7690"]

# Prometheus only displays the alarms. To receive notifications, configure an Alertmanager:
#
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["alertmanager.example.org:9093"]

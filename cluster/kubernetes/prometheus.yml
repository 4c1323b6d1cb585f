# Prometheus scrape configuration for these manifests. Add it to a Prometheus in the same Kubernetes cluster,
# with ../monitoring/alarms.yml as a rule file. This file is not a manifest, so kubectl does not apply it.
#
# The nodes are static targets, because a pod that service discovery drops is not reported as down and raises
# no alarm. The rules and the dashboard expect a job name that begins with "carillon".
rule_files:
  - ../monitoring/alarms.yml

scrape_configs:
  - job_name: carillon
    scrape_interval: 15s
    authorization:
      # Paste the entry "token" of the Secret carillon-metrics-token, or mount it and use credentials_file instead.
      credentials: TOKEN
    static_configs:
      - targets:
          - carillon-0.carillon-nodes.carillon.svc:7690
          - carillon-1.carillon-nodes.carillon.svc:7690
          - carillon-2.carillon-nodes.carillon.svc:7690

# The scrape for these manifests: add it to the configuration of a Prometheus in the same Kubernetes
# cluster, with ../monitoring/alarms.yml as a rule file. It is no manifest, so kubectl does not apply it.
#
# The nodes are listed by name, because a pod that discovery drops is not down and raises no alarm. The
# rules and the dashboard find a cluster by a job whose name begins with "carillon".
rule_files:
  - ../monitoring/alarms.yml

scrape_configs:
  - job_name: carillon
    scrape_interval: 15s
    static_configs:
      - targets:
          - carillon-0.carillon-nodes.carillon.svc:7690
          - carillon-1.carillon-nodes.carillon.svc:7690
          - carillon-2.carillon-nodes.carillon.svc:7690

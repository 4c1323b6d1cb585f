# Jobs run in separate worker pods. In a node's container they could read the node's key and data, and a
# job that used too much memory would get the node killed.
{{ include "carillon.workerDeployment" (list . "worker" .Values.workers) }}

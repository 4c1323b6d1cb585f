{{- if .Values.metrics.serviceMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "carillon.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge dict .Values.metrics.serviceMonitor.labels (include "carillon.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  # Only the headless Service has the port "metrics". It also lists the nodes that are not ready.
  selector:
    matchLabels:
      {{- pick (include "carillon.labels" . | fromYaml) "app.kubernetes.io/name" "app.kubernetes.io/instance"
        | toYaml | nindent 6 }}
  endpoints:
    - port: metrics
      interval: {{ .Values.metrics.serviceMonitor.interval }}
      {{- with include "carillon.metricsSecret" . }}
      authorization:
        credentials: {name: {{ quote . }}, key: token}
      {{- end }}
      relabelings:
        # The alarms and the dashboard need one job for each cluster, with a name that begins with "carillon".
        - action: replace
          targetLabel: job
          replacement: carillon/{{ .Release.Namespace }}/{{ include "carillon.fullname" . }}
        # A pod keeps its name when its address changes.
        - action: replace
          sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
{{- end }}

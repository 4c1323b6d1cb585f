{{- $name := include "carillon.fullname" . -}}
# Gives each node a DNS name, such as {{ $name }}-0.{{ $name }}-nodes.NAMESPACE.svc.
apiVersion: v1
kind: Service
{{ include "carillon.metadata" (list . "-nodes") }}
spec:
  clusterIP: None
  # The nodes must be able to find each other before any of them can become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "carillon.selector" (list . "node") | nindent 4 }}
  ports:
    - {name: grpc, port: 7600, targetPort: grpc}
    - {name: metrics, port: 7690, targetPort: metrics}
---
# Routes clients and browsers to any node that is ready.
apiVersion: v1
kind: Service
{{ include "carillon.metadata" (list . "") }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- if ne .Values.service.type "ClusterIP" }}
  type: {{ .Values.service.type }}
  {{- end }}
  selector:
    {{- include "carillon.selector" (list . "node") | nindent 4 }}
  ports:
    - {name: grpc, port: 7600, targetPort: grpc}
    - {name: console, port: 7680, targetPort: console, appProtocol: https}

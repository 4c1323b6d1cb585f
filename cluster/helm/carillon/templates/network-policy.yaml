{{- if .Values.networkPolicy.enabled -}}
# Allows API traffic only from the peers in the first rule. Add your clients' namespaces there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "carillon.metadata" (list . "") }}
spec:
  podSelector:
    matchLabels:
      {{- include "carillon.selector" (list . "node") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {}
        {{- include "carillon.morePodItems" .Values.networkPolicy.clients }}
      ports:
        - port: 7600
        - port: 7680
    - from:
        - namespaceSelector: {}
      ports:
        - port: 7690
    {{- if .Values.ingress.enabled }}
    # The Ingress publishes the console anyway, and its controller may use a machine's own address.
    - ports:
        - port: 7680
    {{- end }}
{{- end }}

{{- if eq .Values.tls.source "certManager" }}
{{- $name := include "carillon.fullname" . }}
{{- $issuer := .Values.tls.certManager.issuerRef | default (dict "kind" "Issuer" "name" (print $name "-ca")) }}
{{- if not .Values.tls.certManager.issuerRef }}
---
# Whoever obtains a node's certificate can act as that node, so the cluster gets a CA of its own.
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "carillon.metadata" (list . "-self-signed") }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "carillon.metadata" (list . "-ca") }}
spec:
  isCA: true
  commonName: {{ $name }} CA
  secretName: {{ $name }}-issuer
  duration: 87600h
  # With a new key, renewed and older certificates of the nodes would not trust each other.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {kind: Issuer, name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "carillon.metadata" (list . "-ca") }}
spec:
  ca: {secretName: {{ $name }}-issuer}
{{- end }}
{{- range until (int .Values.nodes.replicas) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "carillon.metadata" (list $ (print "-" .)) }}
spec:
  commonName: {{ $name }}-{{ . }}
  secretName: {{ $name }}-{{ . }}-tls
  duration: {{ $.Values.tls.certManager.duration }}
  dnsNames:
    {{- append (include "carillon.certificateHosts" (list $ .) | splitList ",") "localhost" | toYaml | nindent 4 }}
  ipAddresses: [127.0.0.1]
  uris: ["urn:carillon:node:{{ $name }}-{{ . }}"]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef:
    {{- toYaml $issuer | nindent 4 }}
{{- end }}
{{- end }}

{{/* Quotes an argument or a variable's value. Kubernetes would replace $(NAME) in it, even with a token. */}}
{{- define "carillon.literal" -}}
{{ . | toString | replace "$" "$$" | quote }}
{{- end }}

{{/* Takes the root, a component, its section of the values, and the chart's own annotations. */}}
{{- define "carillon.podMetadata" -}}
{{- $selector := include "carillon.selector" (slice . 0 2) }}
{{- $section := index . 2 -}}
metadata:
  labels:
    {{- $selector | nindent 4 }}
    {{- range $key, $value := $section.podLabels }}
    {{- if hasKey (fromYaml $selector) $key }}
    {{- fail (printf "podLabels cannot set '%s', because the chart selects pods by it: use another label" $key) }}
    {{- end }}
    {{ $key | quote }}: {{ $value | quote }}
    {{- end }}
  {{- with merge (index . 3) ($section.podAnnotations | default dict) }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/* Takes the root and a section of the values. Returns the fields that every pod has. */}}
{{- define "carillon.podFields" -}}
{{- $root := first . -}}
# Service links would define variables that begin with CARILLON_ and clash with Carillon's settings.
enableServiceLinks: false
securityContext:
  {{- toYaml $root.Values.podSecurityContext | nindent 2 }}
{{- with $root.Values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- $keys := list "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- range $key := append $keys "topologySpreadConstraints" }}
{{- with get (last $) $key }}
{{ dict $key . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the root and a section of the values. Returns the fields that every container has. */}}
{{- define "carillon.containerFields" -}}
{{- $root := first . }}
{{- $image := $root.Values.image }}
{{- /* `--set image.tag=2` gives an integer, and a file of values gives a float. */}}
{{- $given := ternary $image.tag (int64 $image.tag | toString) (kindIs "string" $image.tag) }}
{{- $tag := $given | default $root.Chart.AppVersion | replace "+" "_" -}}
image: {{ print $image.repository (ternary (print ":" $tag) (print "@" $image.digest) (not $image.digest)) | quote }}
{{- with $image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- with (last .).resources }}
resources:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  {{- toYaml $root.Values.securityContext | nindent 2 }}
{{- end }}

{{/* Continues a list that is indented by eight spaces, such as a pod's volumes. */}}
{{- define "carillon.morePodItems" -}}
{{ with . }}{{ toYaml . | nindent 8 }}{{ end }}
{{- end }}

{{/* Continues a list that is indented by twelve spaces, such as a container's variables. */}}
{{- define "carillon.moreContainerItems" -}}
{{ with . }}{{ toYaml . | nindent 12 }}{{ end }}
{{- end }}

{{/* The variables with which a client finds the nodes. */}}
{{- define "carillon.endpoints" -}}
- name: CLUSTERD_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
- name: CARILLON_ENDPOINTS
  value: {{ include "carillon.fullname" . }}.$(CLUSTERD_NAMESPACE).svc:7600
{{- end }}

{{/* A volume with the CA certificate, but without the nodes' keys that are in the same Secret. */}}
{{- define "carillon.authorityVolume" -}}
- name: authority
  secret:
    {{- if eq .Values.tls.source "certManager" }}
    secretName: {{ include "carillon.fullname" . }}-0-tls
    items:
      - {key: ca.crt, path: authority.pem}
    {{- else }}
    secretName: {{ include "carillon.tlsSecret" . | quote }}
    items:
      - {key: authority.pem, path: authority.pem}
    {{- end }}
{{- end }}

{{/* Takes the root and a suffix. Returns a service account, and its binding to the Role of the same name. */}}
{{- define "carillon.account" -}}
{{- $root := first . }}
{{- $name := print (include "carillon.fullname" $root) (last .) -}}
apiVersion: v1
kind: ServiceAccount
{{ include "carillon.metadata" . }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "carillon.metadata" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ $root.Release.Namespace | quote }}}
{{- end }}

{{- define "carillon.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{/* 40 characters leave room for the suffixes of all objects and their pods. */}}
{{- define "carillon.fullname" -}}
{{- $name := include "carillon.name" . }}
{{- $combined := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) }}
{{- .Values.fullnameOverride | default $combined | trunc 40 | trimAll "-" }}
{{- end }}

{{/* Takes the root and a component. Selectors cannot change in an installed release. */}}
{{- define "carillon.selector" -}}
{{- $root := first . -}}
app.kubernetes.io/name: {{ include "carillon.name" $root | quote }}
app.kubernetes.io/instance: {{ $root.Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "carillon.labels" -}}
app.kubernetes.io/name: {{ include "carillon.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | replace "+" "_" | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimAll "-._" }}
{{- end }}

{{/* Takes the root and the suffix of an object's name. */}}
{{- define "carillon.metadata" -}}
{{- $root := first . -}}
metadata:
  name: {{ printf "%s%s" (include "carillon.fullname" $root) (last . | toString) | quote }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "carillon.labels" $root | nindent 4 }}
{{- end }}

{{/* The annotations with which neither Helm nor Argo CD deletes an object. */}}
{{- define "carillon.keep" -}}
helm.sh/resource-policy: keep
argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end }}

{{- define "carillon.jobsNamespace" -}}
{{- $name := include "carillon.fullname" . }}
{{- $prefix := ternary .Release.Namespace (printf "%s-%s" .Release.Namespace $name) (eq $name "carillon") }}
{{- .Values.pods.namespace | default (printf "%s-jobs" ($prefix | trunc 58 | trimAll "-")) }}
{{- end }}

{{- define "carillon.tlsSecret" -}}
{{ .Values.tls.secretName | default (printf "%s-tls" (include "carillon.fullname" .)) }}
{{- end }}

{{/* The Secret with a key for secrets. Empty if that key would be in the certificates' Secret. */}}
{{- define "carillon.keySecret" -}}
{{ .Values.secretKey.secretName | default (ternary "" (print (include "carillon.fullname" .) "-key") (eq .Values.tls.source "secret")) }}
{{- end }}

{{/* The Secret with the token for /metrics. Empty if the metrics are open. */}}
{{- define "carillon.metricsSecret" -}}
{{ .Values.metrics.tokenSecret | default (ternary (print (include "carillon.fullname" .) "-metrics-token") "" .Values.access.enabled) }}
{{- end }}

{{/* Takes the root and a node's number. Returns the comma-separated names for that node's certificate. */}}
{{- define "carillon.certificateHosts" -}}
{{- $root := first . }}
{{- $name := include "carillon.fullname" $root }}
{{- $hosts := list }}
{{- range list (printf "%s-%d.%s-nodes" $name (last .) $name) $name }}
{{- $short := printf "%s.%s" . $root.Release.Namespace }}
{{- $hosts = concat $hosts (list (print $short ".svc") . $short (print $short ".svc." $root.Values.clusterDomain)) }}
{{- end }}
{{- concat $hosts $root.Values.tls.extraHosts | uniq | join "," }}
{{- end }}

{{/* The space-separated components for which the admin pod creates a token. */}}
{{- define "carillon.tokenHolders" -}}
{{- $holders := list }}
{{- if not .Values.workers.tokenSecret }}{{ $holders = append $holders "worker" }}{{ end }}
{{- if and .Values.pods.enabled (not .Values.pods.tokenSecret) }}{{ $holders = append $holders "pod-worker" }}{{ end }}
{{- join " " $holders }}
{{- end }}

{{/* "restore" or "recover" while the nodes must be stopped for one of these. Otherwise empty. */}}
{{- define "carillon.recovery" -}}
{{ if .Values.restore.enabled }}restore{{ else if .Values.recover.enabled }}recover{{ end }}
{{- end }}

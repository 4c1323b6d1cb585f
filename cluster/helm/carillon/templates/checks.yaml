{{- /* Refuses the combinations of values that the schema cannot describe. This file renders no object. */}}
{{- $name := include "carillon.fullname" . }}
{{- $count := int .Values.nodes.replicas }}

{{- if not .Values.image.repository }}
{{- fail "image.repository is not set: push Carillon's image to a registry, and set it to that repository" }}
{{- end }}
{{- if not (regexMatch "^[a-z][-a-z0-9]*$" $name) }}
{{- fail (printf "'%s' is not a valid name for a Service: set fullnameOverride to a name without dots that begins with a letter" $name) }}
{{- end }}
{{- if dig "backup" "enabled" false .Values.AsMap }}
{{- fail "the chart has no backup job: set backup.enabled=false, and run 'clusterctl backup setup' after the upgrade" }}
{{- end }}

{{- if .Values.pods.enabled }}
{{- $namespace := include "carillon.jobsNamespace" . }}
{{- if or (eq $namespace .Release.Namespace) (hasPrefix "kube-" $namespace) }}
{{- fail (printf "pods.namespace cannot be '%s', because the launcher could enter every pod and mount every Secret there: use a namespace that holds only the jobs' pods" $namespace) }}
{{- end }}
{{- end }}

{{- if not .Values.admin.enabled }}
{{- $needs := dict "access.enabled" .Values.access.enabled }}
{{- $_ := set $needs "tls.source=generated" (eq .Values.tls.source "generated") }}
{{- range $value, $isSet := $needs }}
{{- if $isSet }}{{ fail (printf "%s needs the admin pod: change that value, or set admin.enabled=true" $value) }}{{ end }}
{{- end }}
{{- end }}

{{- if and .Values.tls.secretName (ne .Values.tls.source "secret") }}
{{- fail "tls.secretName has no effect without tls.source=secret: set both, or neither" }}
{{- end }}
{{- if and .Values.tls.certManager.issuerRef (ne .Values.tls.source "certManager") }}
{{- fail "tls.certManager.issuerRef has no effect without tls.source=certManager: set both, or neither" }}
{{- end }}
{{- if and .Values.tls.extraHosts (eq .Values.tls.source "secret") }}
{{- fail "tls.extraHosts has no effect with tls.source=secret: add the names to the certificates in your Secret" }}
{{- end }}

{{- if and (not .Values.access.enabled) (or .Values.ingress.enabled (ne .Values.service.type "ClusterIP")) }}
{{- fail "without access control, anyone who reaches the Ingress or the Service could run programs on the workers: set access.enabled=true" }}
{{- end }}
{{- if and .Values.ingress.enabled (not .Values.ingress.hosts) }}
{{- fail "ingress.hosts is empty: list the console's host names, because the nodes refuse all others" }}
{{- end }}

{{- if and .Values.restore.enabled .Values.recover.enabled }}
{{- fail "restore.enabled and recover.enabled exclude each other: set only one" }}
{{- end }}
{{- if and .Values.recover.enabled (eq $count 1) }}
{{- fail "a single node has no majority to lose: use restore.enabled instead of recover.enabled" }}
{{- end }}
{{- if and .Values.recover.enabled (ge (int .Values.recover.node) $count) }}
{{- fail (printf "recover.node %d does not exist: use a number from 0 to %d" (int .Values.recover.node) (sub $count 1)) }}
{{- end }}

{{- /* Members that vanish still count as voters. A removed member exits, so its pod is not ready. */}}
{{- range untilStep $count 7 1 }}
{{- $pod := printf "%s-%d" $name . }}
{{- range dig "status" "conditions" list (lookup "v1" "Pod" $.Release.Namespace $pod) }}
{{- if and (eq .type "Ready") (eq .status "True") }}
{{- fail (printf "nodes.replicas=%d would stop %s, which is still a member: keep the earlier value, or first run 'clusterctl member remove %s' and wait until that pod is not ready" $count $pod $pod) }}
{{- end }}
{{- end }}
{{- end }}

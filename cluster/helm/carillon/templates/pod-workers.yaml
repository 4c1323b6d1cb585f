{{- if .Values.pods.enabled }}
{{- $name := include "carillon.fullname" . }}
{{- $namespace := include "carillon.jobsNamespace" . -}}
# Only these workers have credentials for Kubernetes, and no job's code runs in their container.
{{ include "carillon.workerDeployment" (list . "pod-worker" .Values.pods) }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "carillon.metadata" (list . "-pod-worker") }}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
{{ include "carillon.metadata" (list . "-kubeconfig") }}
data:
  config: |
    apiVersion: v1
    kind: Config
    clusters:
      - name: local
        cluster:
          server: https://kubernetes.default.svc
          certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    users:
      - name: worker
        user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}
    contexts:
      - name: jobs
        context: {cluster: local, user: worker, namespace: {{ $namespace | quote }}}
    current-context: jobs
---
apiVersion: v1
kind: ConfigMap
{{ include "carillon.metadata" (list . "-pod-templates") }}
{{- with .Values.pods.templates }}
data:
  {{- range $key, $pod := . }}
  {{ print $key ".yaml" | quote }}: {{ merge (dict "apiVersion" "v1" "kind" "Pod") $pod | toYaml | printf "%s\n" | quote }}
  {{- end }}
{{- end }}
{{- if .Values.pods.createNamespace }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: {{ $namespace | quote }}
  labels:
    {{- include "carillon.labels" . | nindent 4 }}
    pod-security.kubernetes.io/enforce: restricted
  # Deleting the namespace would also delete the Secrets and claims that you created for your templates.
  annotations:
    {{- include "carillon.keep" . | nindent 4 }}
{{- end }}
{{- $role := printf "%s-%s-pod-worker" .Release.Namespace $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $role }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "carillon.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [create, get, delete]}
  - {apiGroups: [""], resources: [pods/exec], verbs: [create, get]}
  - {apiGroups: [""], resources: [configmaps], verbs: [create, get, list, delete]}
  - {apiGroups: [""], resources: [events], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $role }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "carillon.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-pod-worker, namespace: {{ .Release.Namespace | quote }}}
{{- end }}

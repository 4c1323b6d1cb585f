{{- if .Values.admin.enabled }}
{{- $name := include "carillon.fullname" . }}
{{- $admin := .Values.admin }}
{{- $generatesCertificates := eq .Values.tls.source "generated" }}
{{- $holders := include "carillon.tokenHolders" . }}
{{- $generatesMetricsToken := and .Values.access.enabled (not .Values.metrics.tokenSecret) }}
{{- $nodes := list }}
{{- range until 7 }}{{ $nodes = append $nodes (printf "%s-%d" $name .) }}{{ end }}
{{- $scripts := (.Files.Glob "files/admin/*").AsConfig }}
{{- $writable := list (print $name "-admin-token") }}
{{- range splitList " " $holders | compact }}{{ $writable = append $writable (printf "%s-%s-token" $name .) }}{{ end }}
{{- if $generatesCertificates }}{{ $writable = append $writable (print $name "-tls") }}{{ end -}}
# The admin pod creates the Secrets instead of Helm, so that no upgrade, rollback or uninstallation can replace
# or delete them, and so that rendering the chart needs no cluster and always gives the same result.
apiVersion: apps/v1
kind: Deployment
{{ include "carillon.metadata" (list . "-admin") }}
spec:
  replicas: 1
  # Two pods with different values would undo each other's changes.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      {{- include "carillon.selector" (list . "admin") | nindent 6 }}
  template:
    {{- include "carillon.podMetadata" (list . "admin" $admin (dict "checksum/scripts" (sha256sum $scripts))) | nindent 4 }}
    spec:
      serviceAccountName: {{ $name }}-admin
      automountServiceAccountToken: true
      {{- include "carillon.podFields" (list . $admin) | nindent 6 }}
      containers:
        - name: admin
          {{- include "carillon.containerFields" (list . $admin) | nindent 10 }}
          command: [tini, -g, --, /etc/carillon/scripts/loop]
          env:
            {{- include "carillon.endpoints" . | nindent 12 }}
            - name: CARILLON_TLS_AUTHORITY
              value: {{ ternary "/var/lib/carillon" "/etc/carillon/tls" $generatesCertificates }}/authority.pem
            - {name: HOME, value: /var/lib/carillon}
            - {name: NAME, value: {{ quote $name }}}
            - {name: ACCESS_CONTROL, value: {{ quote .Values.access.enabled }}}
            - {name: TOKEN_HOLDERS, value: {{ quote $holders }}}
            {{- if .Values.ingress.enabled }}
            - name: CONSOLE_URL
              value: {{ include "carillon.literal" (print "https://" (first .Values.ingress.hosts) (trimSuffix "/" .Values.ingress.path)) }}
            {{- end }}
            {{- if $generatesMetricsToken }}
            - {name: GENERATE_METRICS_TOKEN, value: "true"}
            {{- end }}
            {{- if $generatesCertificates }}
            # Covers the largest cluster, so that a new node never waits for its certificate.
            - name: CERTIFICATES
              value: |-
                {{- range until 7 }}
                {{ $name }}-{{ . }}={{ include "carillon.certificateHosts" (list $ .) }}
                {{- end }}
            {{- end }}
            {{- include "carillon.moreContainerItems" $admin.extraEnv }}
          readinessProbe:
            exec:
              command: [test, -e, /tmp/ready]
            periodSeconds: 3
            timeoutSeconds: 4
          volumeMounts:
            - {name: home, mountPath: /var/lib/carillon}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /etc/carillon/scripts, readOnly: true}
            {{- if not $generatesCertificates }}
            - {name: authority, mountPath: /etc/carillon/tls, readOnly: true}
            {{- end }}
            {{- include "carillon.moreContainerItems" $admin.extraVolumeMounts }}
      volumes:
        # The login and the copies of keys stay off the machine's disk.
        - name: home
          emptyDir: {medium: Memory}
        - name: tmp
          emptyDir: {}
        - name: scripts
          configMap: {name: {{ $name }}-admin, defaultMode: 365}  # 0555
        {{- if not $generatesCertificates }}
        {{- include "carillon.authorityVolume" . | nindent 8 }}
        {{- end }}
        {{- include "carillon.morePodItems" $admin.extraVolumes }}
---
apiVersion: v1
kind: ConfigMap
{{ include "carillon.metadata" (list . "-admin") }}
data:
  {{- $scripts | nindent 2 }}
---
{{ include "carillon.account" (list . "-admin") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "carillon.metadata" (list . "-admin") }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson $writable }}
    verbs: [get, update]
  # The CA and the token for metrics can be created, but never changed.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}-ca, {{ $name }}-metrics-token]
    verbs: [get]
  # Only the owner of a node's data can obtain an admin token.
  - {apiGroups: [""], resources: [pods], resourceNames: {{ toJson $nodes }}, verbs: [get]}
  - {apiGroups: [""], resources: [pods/exec], resourceNames: {{ toJson $nodes }}, verbs: [create, get]}
  # Workers read their token only when they start.
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [{{ $name }}-worker, {{ $name }}-pod-worker]
    verbs: [get, patch]
{{- end }}

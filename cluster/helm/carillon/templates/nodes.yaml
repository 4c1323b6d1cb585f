{{- $name := include "carillon.fullname" . }}
{{- $nodes := .Values.nodes }}
{{- $count := int $nodes.replicas }}
{{- $selector := include "carillon.selector" (list . "node") }}
{{- $keySecret := include "carillon.keySecret" . }}
{{- $metricsSecret := include "carillon.metricsSecret" . }}
{{- $annotations := dict }}
{{- with $nodes.config }}
{{- $_ := set $annotations "checksum/config" (toJson . | sha256sum) -}}
apiVersion: v1
kind: ConfigMap
{{ include "carillon.metadata" (list $ "-config") }}
data:
  clusterd.json: {{ toJson . | quote }}
---
{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "carillon.metadata" (list . "") }}
spec:
  # CARILLON_JOIN and the certificates must cover this many nodes. See "Scaling" in docs/operate/kubernetes.md.
  replicas: {{ if include "carillon.recovery" . }}0{{ else }}{{ $count }}{{ end }}
  serviceName: {{ $name }}-nodes
  # A node cannot become ready on its own, so the pods must start in parallel.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    {{- include "carillon.podMetadata" (list . "node" $nodes $annotations) | nindent 4 }}
    spec:
      # Covers the preStop hook (up to 240 s, one final check, and 5 s of sleep) plus 10 s for open calls.
      terminationGracePeriodSeconds: 300
      automountServiceAccountToken: false
      {{- include "carillon.podFields" (list . $nodes) | nindent 6 }}
      {{- if and (not $nodes.affinity) (ne $nodes.antiAffinity "none") }}
      affinity:
        podAntiAffinity:
          {{- if eq $nodes.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- $selector | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- $selector | nindent 20 }}
          {{- end }}
      {{- end }}
      {{- if not $nodes.topologySpreadConstraints }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- $selector | nindent 14 }}
      {{- end }}
      containers:
        - name: clusterd
          {{- include "carillon.containerFields" (list . $nodes) | nindent 10 }}
          {{- if or $nodes.config (eq $count 1) }}
          args:
            {{- if $nodes.config }}
            - --config=/etc/carillon/config/clusterd.json
            {{- end }}
            {{- if eq $count 1 }}
            - --found
            {{- end }}
          {{- end }}
          env:
            - name: CARILLON_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: CLUSTERD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: DOMAIN
              value: {{ $name }}-nodes.$(CLUSTERD_NAMESPACE).svc
            {{- if gt $count 1 }}
            - name: CARILLON_FOUNDER
              value: {{ $name }}-0
            # Lists all nodes, because the founder asks them whether a cluster already exists.
            - name: CARILLON_JOIN
              value: {{ range until $count }}{{ if . }},{{ end }}{{ $name }}-{{ . }}.$(DOMAIN):7600{{ end }}
            {{- end }}
            - name: CARILLON_ADVERTISE
              value: $(CARILLON_NAME).$(DOMAIN):7600
            - name: CARILLON_LISTEN
              value: 0.0.0.0:7600
            - name: CARILLON_CONSOLE
              value: 0.0.0.0:7680
            {{- with concat $nodes.consoleHosts (ternary .Values.ingress.hosts list .Values.ingress.enabled) }}
            - name: CARILLON_CONSOLE_HOSTS
              value: {{ uniq . | join "," | quote }}
            {{- end }}
            {{- if and .Values.ingress.enabled (ne .Values.ingress.path "/") }}
            - name: CARILLON_CONSOLE_PATH
              value: {{ .Values.ingress.path | quote }}
            {{- end }}
            - name: CARILLON_METRICS
              value: 0.0.0.0:7690
            {{- if $metricsSecret }}
            - name: CARILLON_METRICS_TOKEN_FILE
              value: /etc/carillon/metrics/token
            {{- end }}
            {{- if not .Values.access.enabled }}
            - name: CARILLON_INSECURE
              value: "true"
            {{- end }}
            # The founder then leaves its token in a file, which the admin pod moves to a Secret.
            - name: CARILLON_SAVE_LOGIN
              value: "false"
            - name: CARILLON_LOG_FORMAT
              value: json
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
            - name: CARILLON_TLS_CERTIFICATE
              value: /etc/carillon/tls/$(CARILLON_NAME).certificate.pem
            - name: CARILLON_TLS_KEY
              value: /etc/carillon/tls/$(CARILLON_NAME).key.pem
            # After `cert import`, a node with a new volume would need a ticket, so doctor must not advise it.
            - name: CARILLON_TLS_RENEWED_ELSEWHERE
              value: "true"
            - name: CARILLON_KEY_FILE
              value: /etc/carillon/{{ if $keySecret }}keys{{ else }}tls{{ end }}/secret.key
            {{- if not .Values.secretKey.secretName }}
            # Only installations of earlier releases have that file. Without it, the nodes create and share a key.
            - name: CARILLON_KEY_FILE_OPTIONAL
              value: "true"
            {{- end }}
            {{- include "carillon.moreContainerItems" $nodes.extraEnv }}
          ports:
            - {name: grpc, containerPort: 7600}
            - {name: console, containerPort: 7680}
            - {name: metrics, containerPort: 7690}
          # A node loads its state and its log before it responds, which can take a while.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 300
          # Do not use /readyz here, because restarting a node does not restore a lost quorum.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 3
          {{- if gt $count 1 }}
          lifecycle:
            # Waits until the other nodes form a quorum, and then until the Service stops routing clients
            # here. On the SIGTERM that follows, the node hands over leadership and finishes open calls.
            preStop:
              exec:
                command: [sh, -c, carillon-prestop 240 && sleep 5]
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: tls, mountPath: /etc/carillon/tls, readOnly: true}
            {{- if $keySecret }}
            - {name: key, mountPath: /etc/carillon/keys, readOnly: true}
            {{- end }}
            {{- if $metricsSecret }}
            - {name: metrics-token, mountPath: /etc/carillon/metrics, readOnly: true}
            {{- end }}
            {{- if $nodes.config }}
            - {name: config, mountPath: /etc/carillon/config, readOnly: true}
            {{- end }}
            {{- include "carillon.moreContainerItems" $nodes.extraVolumeMounts }}
      volumes:
        - name: tls
          {{- if eq .Values.tls.source "certManager" }}
          projected:
            sources:
              {{- range until $count }}
              - secret:
                  name: {{ $name }}-{{ . }}-tls
                  items:
                    - {key: tls.crt, path: {{ $name }}-{{ . }}.certificate.pem}
                    - {key: tls.key, path: {{ $name }}-{{ . }}.key.pem}
                    {{- if eq . 0 }}
                    - {key: ca.crt, path: authority.pem}
                    {{- end }}
              {{- end }}
          {{- else }}
          secret:
            secretName: {{ include "carillon.tlsSecret" . | quote }}
          {{- end }}
            defaultMode: 288  # 0440
        {{- with $keySecret }}
        - name: key
          secret:
            secretName: {{ quote . }}
            items:
              - {key: secret.key, path: secret.key}
            optional: {{ not $.Values.secretKey.secretName }}
            defaultMode: 288
        {{- end }}
        {{- with $metricsSecret }}
        - name: metrics-token
          secret:
            secretName: {{ quote . }}
            items:
              - {key: token, path: token}
            defaultMode: 288
        {{- end }}
        {{- if $nodes.config }}
        - name: config
          configMap: {name: {{ $name }}-config}
        {{- end }}
        {{- include "carillon.morePodItems" $nodes.extraVolumes }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $nodes.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $nodes.storage.size }}

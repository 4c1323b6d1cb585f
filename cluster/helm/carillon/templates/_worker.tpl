{{/* Takes the root, the component "worker" or "pod-worker", and its section of the values. */}}
{{- define "carillon.workerDeployment" -}}
{{- $root := first . }}
{{- $component := index . 1 }}
{{- $section := last . }}
{{- $name := print (include "carillon.fullname" $root) "-" $component }}
{{- $startsPods := eq $component "pod-worker" }}
{{- /* A mounted ConfigMap changes a minute late, so new templates get new workers. */}}
{{- $annotations := ternary (dict "checksum/templates" (toJson $section.templates | sha256sum)) dict $startsPods -}}
apiVersion: apps/v1
kind: Deployment
{{ include "carillon.metadata" (list $root (print "-" $component)) }}
spec:
  replicas: {{ int $section.replicas }}
  # An old worker stops only after a new one is ready, so a broken update stalls.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  selector:
    matchLabels:
      {{- include "carillon.selector" (list $root $component) | nindent 6 }}
  template:
    {{- include "carillon.podMetadata" (list $root $component $section $annotations) | nindent 4 }}
    spec:
      # Keep this 15 s above --drain, so that the worker can report its last results.
      terminationGracePeriodSeconds: {{ add $section.drainSeconds 15 }}
      automountServiceAccountToken: {{ $startsPods }}
      {{- if $startsPods }}
      serviceAccountName: {{ $name }}
      {{- end }}
      {{- include "carillon.podFields" (list $root $section) | nindent 6 }}
      containers:
        - name: worker
          {{- include "carillon.containerFields" (list $root $section) | nindent 10 }}
          args:
            - worker
            - --data
            - /var/lib/carillon/worker
            - --slots={{ int $section.slots }}
            - --drain={{ int $section.drainSeconds }}
            - --probes=0.0.0.0:7690
            # A pod's name never returns, so the cluster must not wait for it as for an absent host.
            - --label=ephemeral=true
            {{- if $startsPods }}
            - --label=only-via=kubernetes
            {{- end }}
            {{- range $key, $value := $section.labels }}
            - {{ include "carillon.literal" (printf "--label=%s=%s" $key $value) }}
            {{- end }}
            {{- range $section.queues }}
            - {{ include "carillon.literal" (print "--queue=" .) }}
            {{- end }}
            {{- range $section.extraArgs }}
            - {{ include "carillon.literal" . }}
            {{- end }}
          env:
            {{- include "carillon.endpoints" $root | nindent 12 }}
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
            {{- if or $root.Values.access.enabled $section.tokenSecret }}
            - name: CARILLON_TOKEN
              valueFrom:
                secretKeyRef: {name: {{ $section.tokenSecret | default (print $name "-token") | quote }}, key: token}
            {{- end }}
            {{- if $startsPods }}
            - name: KUBECONFIG
              value: /etc/carillon/kubernetes/config
            {{- end }}
            {{- include "carillon.moreContainerItems" $section.extraEnv }}
          ports:
            - {name: probes, containerPort: 7690}
          # Add no exec probes or hooks. Their processes would inherit CARILLON_TOKEN, where jobs could read it.
          startupProbe:
            httpGet: {path: /livez, port: probes}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: probes}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: probes}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 3
          volumeMounts:
            - {name: scratch, mountPath: /var/lib/carillon}
            - {name: tmp, mountPath: /tmp}
            - {name: authority, mountPath: /etc/carillon/tls, readOnly: true}
            {{- if $startsPods }}
            - {name: kubeconfig, mountPath: /etc/carillon/kubernetes, readOnly: true}
            - {name: pod-templates, mountPath: /etc/carillon/pod-templates, readOnly: true}
            {{- end }}
            {{- include "carillon.moreContainerItems" $section.extraVolumeMounts }}
      volumes:
        - name: scratch
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        {{- include "carillon.authorityVolume" $root | nindent 8 }}
        {{- if $startsPods }}
        - name: kubeconfig
          configMap: {name: {{ include "carillon.fullname" $root }}-kubeconfig}
        - name: pod-templates
          configMap: {name: {{ include "carillon.fullname" $root }}-pod-templates}
        {{- end }}
        {{- include "carillon.morePodItems" $section.extraVolumes }}
{{- end }}

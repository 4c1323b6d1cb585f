{{- with $task := include "carillon.recovery" . }}
{{- $name := include "carillon.fullname" $ }}
{{- $number := ternary 0 (int $.Values.recover.node) (eq $task "restore") }}
{{- $section := pick $.Values.nodes "resources" "nodeSelector" "tolerations" "priorityClassName" "podLabels" "podAnnotations" }}
{{- $suffix := ternary "-restore" (print "-recover-" $number) (eq $task "restore") -}}
# This Job changes nothing until all nodes have stopped and you have deleted the other nodes' claims.
# See "{{ ternary "Restoring a backup" "Recovering from a lost majority" (eq $task "restore") }}" in docs/operate/kubernetes.md.
apiVersion: batch/v1
kind: Job
{{ include "carillon.metadata" (list $ $suffix) }}
spec:
  backoffLimit: 0
  template:
    {{- include "carillon.podMetadata" (list $ $task $section dict) | nindent 4 }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}-{{ $task }}
      automountServiceAccountToken: true
      {{- include "carillon.podFields" (list $ $section) | nindent 6 }}
      containers:
        - name: {{ $task }}
          {{- include "carillon.containerFields" (list $ $section) | nindent 10 }}
          command: [tini, -g, --, /scripts/{{ $task }}]
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: {{ quote $name }}}
            - {name: NODE, value: {{ $name }}-{{ $number }}}
            - {name: HOME, value: /tmp}
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /scripts, readOnly: true}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-{{ $name }}-{{ $number }}}
        - name: tmp
          emptyDir: {}
        - name: scripts
          configMap: {name: {{ $name }}-{{ $task }}, defaultMode: 365}  # 0555
---
apiVersion: v1
kind: ConfigMap
{{ include "carillon.metadata" (list $ (print "-" $task)) }}
data:
  {{- $files := ternary "restore,upload,unpack" "recover" (eq $task "restore") }}
  {{- ($.Files.Glob (printf "files/recovery/{await,%s}" $files)).AsConfig | nindent 2 }}
---
{{ include "carillon.account" (list $ (print "-" $task)) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "carillon.metadata" (list $ (print "-" $task)) }}
rules:
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list]}
{{- end }}

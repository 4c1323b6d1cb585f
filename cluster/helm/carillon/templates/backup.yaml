{{- if .Values.backup.enabled }}
{{- $name := include "carillon.fullname" . }}
{{- $section := pick .Values.admin "resources" "tolerations" "priorityClassName" "podLabels" "podAnnotations" -}}
apiVersion: batch/v1
kind: CronJob
{{ include "carillon.metadata" (list . "-backup") }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  suspend: {{ not (empty (include "carillon.recovery" .)) }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # A backup that hangs or cannot be scheduled would prevent all later ones.
      activeDeadlineSeconds: 7200
      template:
        {{- include "carillon.podMetadata" (list . "backup" $section dict) | nindent 8 }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          {{- include "carillon.podFields" (list . $section) | nindent 10 }}
          # Most volumes can be attached to only one machine at a time.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      {{- include "carillon.selector" (list . "admin") | nindent 22 }}
          containers:
            - name: backup
              {{- include "carillon.containerFields" (list . $section) | nindent 14 }}
              command: [tini, -g, --, /etc/carillon/scripts/backup]
              env:
                {{- include "carillon.endpoints" . | nindent 16 }}
                - {name: CARILLON_TLS_AUTHORITY, value: /etc/carillon/tls/authority.pem}
                - {name: KEEP, value: "{{ int .Values.backup.keep }}"}
                {{- if .Values.access.enabled }}
                - name: CARILLON_TOKEN
                  valueFrom:
                    secretKeyRef: {name: {{ $name }}-backup-token, key: token}
                {{- end }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: scripts, mountPath: /etc/carillon/scripts, readOnly: true}
                - {name: authority, mountPath: /etc/carillon/tls, readOnly: true}
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ .Values.backup.existingClaim | default (print $name "-backups") | quote }}
            - name: scripts
              configMap: {name: {{ $name }}-admin, defaultMode: 365}  # 0555
            {{- include "carillon.authorityVolume" . | nindent 12 }}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
{{ include "carillon.metadata" (list . "-backups") }}
  annotations:
    {{- include "carillon.keep" . | nindent 4 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.storage.size }}
{{- end }}
{{- end }}

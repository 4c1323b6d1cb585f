# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
# Jobs run in separate worker pods. In a node's container they could read the node's key and data, and a
# job that used too much memory would get the node killed.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carillon-worker
  labels:
    app.kubernetes.io/name: carillon
spec:
  replicas: 2
  # An old worker stops only after a new one is ready, so a broken update stalls.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  selector:
    matchLabels:
      app.kubernetes.io/name: carillon
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: carillon
        app.kubernetes.io/component: worker
    spec:
      # Keep this 15 s above --drain, so that the worker can report its last results.
      terminationGracePeriodSeconds: 615
      automountServiceAccountToken: false
      # Service links would define variables that begin with CARILLON_ and clash with Carillon's settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 7600
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 7600
        runAsNonRoot: true
        runAsUser: 7600
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: worker
          image: carillon
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 250m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          args:
            - worker
            - --data
            - /var/lib/carillon/worker
            - --slots=4
            - --drain=600
            - --probes=0.0.0.0:7690
            # A pod's name never returns, so the cluster must not wait for it as for an absent host.
            - --label=ephemeral=true
          env:
            - name: CLUSTERD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: CARILLON_ENDPOINTS
              value: carillon.$(CLUSTERD_NAMESPACE).svc:7600
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
            - name: CARILLON_TOKEN
              valueFrom:
                secretKeyRef: {name: "carillon-worker-token", key: token}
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
      volumes:
        - name: scratch
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: authority
          secret:
            secretName: carillon-tls
            items:
              - {key: authority.pem, path: authority.pem}

# Handlers run in separate worker pods. In a node's container they could read the node's key and data, and a
# handler that used too much memory would get the node killed.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carillon-worker
  labels:
    app.kubernetes.io/name: carillon
spec:
  replicas: 2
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
      # Allows the --drain time for running handlers, plus 8 s for the worker to report results.
      terminationGracePeriodSeconds: 45
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 7600
        runAsGroup: 7600
        fsGroup: 7600
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: worker
          image: carillon
          args: [worker, --data, /var/lib/carillon/worker, --slots, "4", --drain, "30"]
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: CARILLON_ENDPOINTS
              value: carillon.$(NAMESPACE).svc:7600
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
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

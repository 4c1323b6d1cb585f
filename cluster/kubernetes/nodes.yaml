apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: carillon
  labels:
    app.kubernetes.io/name: carillon
spec:
  # Change CARILLON_JOIN, the certificates and the scrape with it: see "Scaling" in docs/operate/containers.md.
  replicas: 3
  serviceName: carillon-nodes
  # No node gets ready without a second one, so they cannot start one after the other.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: carillon
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: carillon
        app.kubernetes.io/component: node
    spec:
      # The preStop hook takes up to 240 s, a last round of questions and 5 s; open calls get 10 s more.
      terminationGracePeriodSeconds: 300
      automountServiceAccountToken: false
      # These would be variables that begin with CARILLON_, like the node's settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 7600
        runAsGroup: 7600
        fsGroup: 7600
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: carillon
                  app.kubernetes.io/component: node
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: carillon
              app.kubernetes.io/component: node
      containers:
        - name: clusterd
          image: carillon
          env:
            - name: CARILLON_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: DOMAIN
              value: carillon-nodes.$(NAMESPACE).svc
            - name: CARILLON_FOUNDER
              value: carillon-0
            # All nodes: the founder asks these whether a cluster exists.
            - name: CARILLON_JOIN
              value: carillon-0.$(DOMAIN):7600,carillon-1.$(DOMAIN):7600,carillon-2.$(DOMAIN):7600
            - name: CARILLON_ADVERTISE
              value: $(CARILLON_NAME).$(DOMAIN):7600
            - name: CARILLON_LISTEN
              value: 0.0.0.0:7600
            - name: CARILLON_CONSOLE
              value: 0.0.0.0:7680
            - name: CARILLON_METRICS
              value: 0.0.0.0:7690
            - name: CARILLON_LOG_FORMAT
              value: json
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
            - name: CARILLON_TLS_CERTIFICATE
              value: /etc/carillon/tls/$(CARILLON_NAME).certificate.pem
            - name: CARILLON_TLS_KEY
              value: /etc/carillon/tls/$(CARILLON_NAME).key.pem
            - name: CARILLON_KEY_FILE
              value: /etc/carillon/tls/secret.key
          ports:
            - {name: grpc, containerPort: 7600}
            - {name: console, containerPort: 7680}
            - {name: metrics, containerPort: 7690}
          # A node reads its state and its log before it answers.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 300
          # Not /readyz: a restart does not bring a lost majority back.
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
          lifecycle:
            # Waits until the others are a quorum, and then until the Service sends no more clients.
            # The SIGTERM that follows hands leadership over and lets open calls end.
            preStop:
              exec:
                command: [sh, -c, carillon-prestop 240 && sleep 5]
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: tls, mountPath: /etc/carillon/tls, readOnly: true}
      volumes:
        - name: tls
          secret:
            secretName: carillon-tls
            defaultMode: 288  # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi

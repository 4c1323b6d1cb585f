# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: carillon
  labels:
    app.kubernetes.io/name: carillon
spec:
  # CARILLON_JOIN and the certificates must cover this many nodes. See "Scaling" in docs/operate/kubernetes.md.
  replicas: 3
  serviceName: carillon-nodes
  # A node cannot become ready on its own, so the pods must start in parallel.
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
      # Covers the preStop hook (up to 240 s, one final check, and 5 s of sleep) plus 10 s for open calls.
      terminationGracePeriodSeconds: 300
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
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          env:
            - name: CARILLON_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: CLUSTERD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: DOMAIN
              value: carillon-nodes.$(CLUSTERD_NAMESPACE).svc
            - name: CARILLON_FOUNDER
              value: carillon-0
            # Lists all nodes, because the founder asks them whether a cluster already exists.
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
            - name: CARILLON_METRICS_TOKEN_FILE
              value: /etc/carillon/metrics/token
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
              value: /etc/carillon/tls/secret.key
            # Only installations of earlier releases have that file. Without it, the nodes create and share a key.
            - name: CARILLON_KEY_FILE_OPTIONAL
              value: "true"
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
          lifecycle:
            # Waits until the other nodes form a quorum, and then until the Service stops routing clients
            # here. On the SIGTERM that follows, the node hands over leadership and finishes open calls.
            preStop:
              exec:
                command: [sh, -c, carillon-prestop 240 && sleep 5]
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: tls, mountPath: /etc/carillon/tls, readOnly: true}
            - {name: metrics-token, mountPath: /etc/carillon/metrics, readOnly: true}
      volumes:
        - name: tls
          secret:
            secretName: carillon-tls
            defaultMode: 288  # 0440
        - name: metrics-token
          secret:
            secretName: carillon-metrics-token
            items:
              - {key: token, path: token}
            defaultMode: 288
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi

# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: carillon-recover
  labels:
    app.kubernetes.io/name: carillon
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: carillon-recover
  labels:
    app.kubernetes.io/name: carillon
data:
  await: |
    #!/bin/bash
    # usage: await stopped|alone
    #
    # Waits until no node has a pod, or until NODE is the only node with a claim. Another node's data would bring
    # the old cluster back beside the new one.
    set -euo pipefail

    said=''
    while true; do
      if [ "$1" = stopped ]; then
        pattern="^pod/$NAME-[0-9]+\$" kind=pods
        advice="waiting until the StatefulSet $NAME is scaled to 0, and these pods have stopped:"
      else
        pattern="^persistentvolumeclaim/data-$NAME-[0-9]+\$" kind=persistentvolumeclaims
        advice="to continue, delete the other nodes' data for good: kubectl -n $NAMESPACE delete pvc"
      fi
      if found=$(kubectl get $kind --output name); then
        left=$(echo "$found" | awk -F / -v pattern="$pattern" -v own="data-$NODE" \
          '$0 ~ pattern && $2 != own { printf " %s", $2 }')
        [ -n "$left" ] || exit 0
        [ "$left" = "$said" ] || echo "$advice$left"
        said=$left
      fi
      sleep 2
    done
  recover: |
    #!/bin/bash
    # Makes NODE the only member of a new cluster, which the other nodes then join with empty volumes.
    set -euo pipefail

    /scripts/await stopped
    clusterctl recover --data "$CARILLON_DATA" --inspect
    /scripts/await alone
    clusterctl recover --data "$CARILLON_DATA" --yes --note "recovered from the volume of $NODE"
    echo "recovered the cluster: start the nodes, and then run 'clusterctl release'"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: carillon-recover
  labels:
    app.kubernetes.io/name: carillon
rules:
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: carillon-recover
  labels:
    app.kubernetes.io/name: carillon
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: carillon-recover}
subjects:
  - {kind: ServiceAccount, name: carillon-recover, namespace: "carillon"}
---
# This Job changes nothing until all nodes have stopped and you have deleted the other nodes' claims.
# See "Recovering from a lost majority" in docs/operate/kubernetes.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: carillon-recover-0
  labels:
    app.kubernetes.io/name: carillon
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: carillon
        app.kubernetes.io/component: recover
    spec:
      restartPolicy: Never
      serviceAccountName: carillon-recover
      automountServiceAccountToken: true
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
        - name: recover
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
          command: [tini, -g, --, /scripts/recover]
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: "carillon"}
            - {name: NODE, value: carillon-0}
            - {name: HOME, value: /tmp}
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /scripts, readOnly: true}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-carillon-0}
        - name: tmp
          emptyDir: {}
        - name: scripts
          configMap: {name: carillon-recover, defaultMode: 365}  # 0555

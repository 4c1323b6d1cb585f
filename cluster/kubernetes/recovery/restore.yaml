# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: carillon-restore
  labels:
    app.kubernetes.io/name: carillon
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: carillon-restore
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
  restore: |
    #!/bin/bash
    # Makes an uploaded backup the data of NODE. The node's earlier data is kept beside it.
    set -euo pipefail

    /scripts/await stopped
    run="kubectl -n $NAMESPACE exec -i job/$NAME-restore --"
    echo "waiting for a backup: $run /scripts/upload < FILE"
    until [ -e /tmp/backup.carillon ]; do sleep 1; done
    echo "waiting for the recovery key: $run /scripts/unpack < KEY_FILE"
    until [ -e /tmp/unpacked ]; do sleep 1; done
    /scripts/await alone

    if [ -e "$CARILLON_DATA" ]; then
      earlier=${CARILLON_DATA%/*}/before-restore-$(date -u +%Y%m%dT%H%M%SZ)
      mv "$CARILLON_DATA" "$earlier"
      echo "moved the earlier data of $NODE to $earlier, which you can delete later"
    fi
    mv "$CARILLON_DATA.restoring" "$CARILLON_DATA"
    sync "${CARILLON_DATA%/*}"
    echo "restored the backup: start the nodes, and then run 'clusterctl release'"
  unpack: |
    #!/bin/bash
    # usage: unpack < KEY_FILE, or unpack --without-key
    #
    # Unpacks the uploaded backup beside the node's data. A wrong recovery key therefore fails before any claim is deleted.
    set -euo pipefail

    fail() { echo "unpack: $1" >&2; exit "$2"; }

    case $* in
      '') key=(--recovery-key-file -) ;;
      --without-key) key=() && exec </dev/null ;;
      *) fail "pass the recovery key on standard input, or use --without-key" 64 ;;
    esac
    [ -e /tmp/backup.carillon ] || fail "the Job has no backup yet: run /scripts/upload first" 66
    exec 9</tmp/backup.carillon
    if ! flock --nonblock 9 || [ -e /tmp/unpacked ]; then
      fail "the backup has already been unpacked, or is being unpacked: to change that, start the restore again" 65
    fi

    rm -rf "$CARILLON_DATA.restoring"
    clusterctl backup restore /tmp/backup.carillon --data "$CARILLON_DATA.restoring" --name "$NODE" \
      --address "$NODE.$NAME-nodes.$NAMESPACE.svc:7600" "${key[@]}" >/dev/null
    touch /tmp/unpacked
    echo "unpacked the backup: delete the other nodes' claims to continue"
  upload: |
    #!/bin/bash
    # Reads a backup from standard input, and hands it to the restoring Job if it is intact.
    set -euo pipefail
    umask 077
    file=$(mktemp /tmp/upload.XXXXXX)
    trap 'rm -f "$file"' EXIT
    cat >"$file"
    clusterctl backup inspect "$file"
    ln "$file" /tmp/backup.carillon 2>/dev/null ||
      { echo "upload: the Job already has a backup: to use another, start the restore again" >&2; exit 65; }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: carillon-restore
  labels:
    app.kubernetes.io/name: carillon
rules:
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: carillon-restore
  labels:
    app.kubernetes.io/name: carillon
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: carillon-restore}
subjects:
  - {kind: ServiceAccount, name: carillon-restore, namespace: "carillon"}
---
# This Job changes nothing until all nodes have stopped and you have deleted the other nodes' claims.
# See "Restoring a backup" in docs/operate/kubernetes.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: carillon-restore
  labels:
    app.kubernetes.io/name: carillon
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: carillon
        app.kubernetes.io/component: restore
    spec:
      restartPolicy: Never
      serviceAccountName: carillon-restore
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
        - name: restore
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
          command: [tini, -g, --, /scripts/restore]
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
          configMap: {name: carillon-restore, defaultMode: 365}  # 0555

# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: carillon-admin
  labels:
    app.kubernetes.io/name: carillon
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: carillon-admin
  labels:
    app.kubernetes.io/name: carillon
data:
  access: |
    #!/bin/bash
    # Keeps a valid token in the Secret of the admin and of each of TOKEN_HOLDERS, or turns access control off.
    # A token that is lost before it reaches its Secret is replaced, so the script can be interrupted at any point.
    # shellcheck source=common.sh
    . "$(dirname "$0")/common.sh"

    admin=$NAME-admin-token/token

    # Prints the cluster's description of the caller, or "refused". Any other error ends the script.
    identify() {
      local status=0
      clusterctl access whoami --output json "$@" 2>error || status=$?
      case $status in
        0) ;;
        77) echo refused ;;
        # A token file can also be malformed.
        64 | 65 | 78) if [ $# -gt 0 ]; then echo refused; else fail "cannot call the nodes: $(<error)"; fi ;;
        *) fail "waiting for the nodes: $(<error)" ;;
      esac
    }

    # Sets `answer`, and `valid` to yes or no, for the token in a file. Without access control, an unknown token
    # counts as anonymous.
    check() {
      answer=refused
      [ ! -s "$1" ] || answer=$(identify --token-file "$1")
      if [[ $answer == *'"means":"token"'* ]]; then valid=yes; else valid=no; fi
    }

    control() {
      [ "$enabled" = no ] || set -- "$@" --token-file "$admin"
      clusterctl "$@"
    }

    # save HOLDER: stores the token on standard input in the holder's Secret. Sets `verb` to create or replace.
    save() {
      local secret=$NAME-$1-token
      verb=create
      [ ! -d "$secret" ] || verb=replace
      mkdir -p "$secret"
      tr -d '\n' >"$secret/token"
      store $verb "$secret"
    }

    # Prints the token that the founder of a new cluster has left, or else a new one from the first node that responds.
    token_from_node() {
      local number
      # shellcheck disable=SC2016  # the node's shell expands this
      local take='file=$CARILLON_DATA/pki/admin.token
        if [ -s "$file" ]; then cat "$file" && rm "$file"; else clusterd access-reset --data "$CARILLON_DATA"; fi'
      for number in {0..6}; do
        kubectl exec "$NAME-$number" --container clusterd -- sh -c "$take" >printed 2>>errors || continue
        grep -o 'cl_[a-z0-9]*' printed && return
      done
      fail "cannot get an admin token from any node: $(head -n 3 errors)"
    }

    # Makes the Secret of a kind of worker contain a valid token.
    provide() {
      local who=$NAME-$1 bindings
      fetch "$who-token"
      check "$who-token/token"
      [ $valid = no ] || return 0

      # Granting the role again would undo a narrower binding that an admin has made.
      bindings=$(control access list --output json)
      if [[ $bindings == *"\"principal\":\"$who\""* ]]; then
        control access create-token "$who" --days 90 --output name
      else
        control access grant "$who" worker --days 90 --output name
      fi >token
      save "$1" <token
      [ "$verb" = create ] || kubectl rollout restart "deployment/$who"
    }

    fetch "$NAME-admin-token"
    # Without that Secret, the chart has never had access control, so it leaves the cluster as it is.
    [ "$ACCESS_CONTROL" = true ] || [ -s "$admin" ] || exit 0

    # Ask with the token first, because every refused call is logged.
    check "$admin"
    [ $valid = yes ] || answer=$(identify)
    enabled=no
    [[ $answer != refused && $answer != *'"accessEnabled":true'* ]] || enabled=yes
    [ $enabled = yes ] || [ "$ACCESS_CONTROL" = true ] || exit 0

    if [ $valid = no ]; then
      if [ $enabled = no ]; then
        clusterctl access grant admin admin --days 3650 --output name >token
      else
        token_from_node >token
        # The founder's token may have been revoked. Its file is gone now, so the second call creates another.
        check token
        [ $valid = yes ] || token_from_node >token
      fi
      save admin <token
    fi
    if [ "$ACCESS_CONTROL" != true ]; then
      control access disable
      exit 0
    fi

    for holder in $TOKEN_HOLDERS; do provide "$holder"; done
    grep -qsF --file "$admin" "$LOGIN_HOME/.config/carillon/logins.json" ||
      HOME=$LOGIN_HOME clusterctl login "$CARILLON_ENDPOINTS" <"$admin" >/dev/null
    [ $enabled = yes ] ||
      fail "the nodes will enable access control when all of them have restarted, and the workers without a token have" \
        "stopped: 'clusterctl doctor' shows what they are waiting for"
  certificates: |
    #!/bin/bash
    # Creates the CA and the certificates that CERTIFICATES lists, and renews those that expire within 30 days.
    # shellcheck source=common.sh
    . "$(dirname "$0")/common.sh"

    [ -n "${CERTIFICATES:-}" ] || exit 0
    ca=$NAME-ca tls=$NAME-tls
    fetch "$ca"
    fetch "$tls"
    [ -d "$ca" ] || [ ! -d "$tls" ] ||
      fail "the Secret $tls exists, but not its CA in the Secret $ca: set tls.source=secret to use its" \
        "certificates, or put $ca back"

    # Rebuild the directory of the CA and its certificates. A certificate whose names have changed is issued again.
    mkdir pki
    nodes=()
    if [ -d "$ca" ]; then
      cp -r "$ca" pki/ca
      cp "$ca/authority.pem" pki
    fi
    for entry in $CERTIFICATES; do
      node=${entry%%=*}
      nodes+=(--node "$entry")
      grep -qsxF -- "$entry" "$tls/names" || continue
      mkdir "pki/$node"
      cp "$ca/authority.pem" "pki/$node"
      for file in certificate.pem key.pem; do cp "$tls/$node.$file" "pki/$node/$file"; done
    done
    clusterctl cert init pki "${nodes[@]}" >/dev/null
    clusterctl cert renew pki >/dev/null
    if [ ! -d "$ca" ]; then
      cp -r pki/ca "$ca"
      store create "$ca"
    fi

    verb=create
    [ ! -d "$tls" ] || { verb=replace; mv "$tls" stored; }
    mkdir "$tls"
    cp "$ca/authority.pem" "$tls"
    echo "$CERTIFICATES" >"$tls/names"
    for entry in $CERTIFICATES; do
      for file in certificate.pem key.pem; do cp "pki/${entry%%=*}/$file" "$tls/${entry%%=*}.$file"; done
    done
    diff -r stored "$tls" >/dev/null 2>&1 || store $verb "$tls"

    cp "$ca/authority.pem" "$CARILLON_TLS_AUTHORITY.new"
    mv "$CARILLON_TLS_AUTHORITY.new" "$CARILLON_TLS_AUTHORITY"
  common.sh: |
    # shellcheck shell=bash
    # Functions for the steps of the admin pod. Secrets pass through files and pipes, never through arguments.
    set -euo pipefail
    shopt -s inherit_errexit
    umask 077
    cd "$WORK"

    fail() { echo "$*" >&2; exit 1; }

    # fetch SECRET: writes the Secret's entries into the directory of that name, which is absent if the Secret is.
    # An error ends the script, so that an unreachable API server is never mistaken for a missing Secret.
    fetch() {
      local entries key value
      # shellcheck disable=SC2016  # this is a Go template
      entries=$(kubectl get secret "$1" --ignore-not-found \
        --output go-template='found{{range $key, $value := .data}}{{"\n"}}{{$key}} {{$value}}{{end}}')
      [ -n "$entries" ] || return 0
      mkdir -p "$1"
      echo "$entries" | tail -n +2 | while read -r key value; do echo "$value" | base64 --decode >"$1/$key"; done
    }

    # store create|replace SECRET: stores the files in the directory of that name.
    # The Secret gets no labels, because deployment tools delete unknown objects that have their release's labels.
    store() {
      kubectl create secret generic "$2" --from-file "$2" --dry-run=client --output json |
        kubectl "$1" --validate=false --filename - >/dev/null
      echo "$1d the Secret $2"
    }
  links: |
    #!/bin/bash
    # Makes the links in notifications lead to the Ingress, unless somebody has chosen another address.
    # shellcheck source=common.sh
    . "$(dirname "$0")/common.sh"

    [ -n "${CONSOLE_URL:-}" ] || exit 0
    export HOME=$LOGIN_HOME
    settings=$(clusterctl notification setup --output json)
    [[ $settings == *'"consoleUrl"'* ]] || clusterctl notification setup --console-url "$CONSOLE_URL" >/dev/null
  loop: |
    #!/bin/bash
    # The admin pod's main process. It keeps the certificates and the tokens as the values describe them.
    # The pod is ready while the latest round has succeeded, which is what "helm --wait" waits for.
    set -u
    trap 'exit 0' TERM INT
    scripts=$(dirname "$0")
    export LOGIN_HOME=$HOME WORK=$HOME/.work
    rm -f /tmp/ready

    said='' failures=0
    while true; do
      rm -rf "$WORK" && mkdir -m 700 "$WORK"
      problem=''
      for step in metrics certificates access links; do
        # Another home directory keeps clusterctl from using the saved login. Only standard error holds problems.
        HOME=$LOGIN_HOME/.cache timeout --foreground 120 "$scripts/$step" 2>"$WORK/problem" && continue
        problem=$(<"$WORK/problem")
        [ "${problem:=the step $step timed out, or failed without a message}" = "$said" ] || echo "$problem" >&2
        said=$problem
        break
      done
      rm -rf "$WORK"
      if [ -n "$problem" ]; then
        rm -f /tmp/ready
        pause=$((++failures < 15 ? failures : 15))
      else
        [ -e /tmp/ready ] || echo "ready"
        touch /tmp/ready
        said='' failures=0 pause=60
      fi
      sleep $pause &
      wait $!
    done
  metrics: |
    #!/bin/bash
    # Creates the token with which Prometheus and the nodes' preStop hook read /metrics. It allows nothing else.
    # shellcheck source=common.sh
    . "$(dirname "$0")/common.sh"

    [ -n "${GENERATE_METRICS_TOKEN:-}" ] || exit 0
    secret=$NAME-metrics-token
    fetch "$secret"
    [ ! -d "$secret" ] || exit 0

    mkdir "$secret"
    head -c 16 /dev/urandom | basenc --base16 | tr -d '\n' >"$secret/token"
    store create "$secret"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: carillon-admin
  labels:
    app.kubernetes.io/name: carillon
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: ["carillon-admin-token","carillon-worker-token"]
    verbs: [get, update]
  # The CA and the token for metrics can be created, but never changed.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [carillon-ca, carillon-metrics-token]
    verbs: [get]
  # Only the owner of a node's data can obtain an admin token.
  - {apiGroups: [""], resources: [pods], resourceNames: ["carillon-0","carillon-1","carillon-2","carillon-3","carillon-4","carillon-5","carillon-6"], verbs: [get]}
  - {apiGroups: [""], resources: [pods/exec], resourceNames: ["carillon-0","carillon-1","carillon-2","carillon-3","carillon-4","carillon-5","carillon-6"], verbs: [create, get]}
  # Workers read their token only when they start.
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [carillon-worker, carillon-pod-worker]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: carillon-admin
  labels:
    app.kubernetes.io/name: carillon
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: carillon-admin}
subjects:
  - {kind: ServiceAccount, name: carillon-admin, namespace: "carillon"}
---
# The admin pod creates the Secrets instead of Helm, so that no upgrade, rollback or uninstallation can replace
# or delete them, and so that rendering the chart needs no cluster and always gives the same result.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carillon-admin
  labels:
    app.kubernetes.io/name: carillon
spec:
  replicas: 1
  # Two pods with different values would undo each other's changes.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: carillon
      app.kubernetes.io/component: admin
  template:
    metadata:
      labels:
        app.kubernetes.io/name: carillon
        app.kubernetes.io/component: admin
      annotations:
        checksum/scripts: 5f606c2e701ec0641ad389eb04de3af03d897d7065b7f82ec5419677254437da
    spec:
      serviceAccountName: carillon-admin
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
        - name: admin
          image: carillon
          resources:
            requests:
              cpu: 10m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command: [tini, -g, --, /etc/carillon/scripts/loop]
          env:
            - name: CLUSTERD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: CARILLON_ENDPOINTS
              value: carillon.$(CLUSTERD_NAMESPACE).svc:7600
            - name: CARILLON_TLS_AUTHORITY
              value: /etc/carillon/tls/authority.pem
            - {name: HOME, value: /var/lib/carillon}
            - {name: NAME, value: "carillon"}
            - {name: ACCESS_CONTROL, value: "true"}
            - {name: TOKEN_HOLDERS, value: "worker"}
            - {name: GENERATE_METRICS_TOKEN, value: "true"}
          readinessProbe:
            exec:
              command: [test, -e, /tmp/ready]
            periodSeconds: 3
            timeoutSeconds: 4
          volumeMounts:
            - {name: home, mountPath: /var/lib/carillon}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /etc/carillon/scripts, readOnly: true}
            - {name: authority, mountPath: /etc/carillon/tls, readOnly: true}
      volumes:
        # The login and the copies of keys stay off the machine's disk.
        - name: home
          emptyDir: {medium: Memory}
        - name: tmp
          emptyDir: {}
        - name: scripts
          configMap: {name: carillon-admin, defaultMode: 365}  # 0555
        - name: authority
          secret:
            secretName: carillon-tls
            items:
              - {key: authority.pem, path: authority.pem}

# Takes a backup of the cluster every night, and keeps the newest ones in a directory.
# The page "Backup and recovery" of the manual explains how to set it up.
name: cluster-backup
description: Saves a backup of this Carillon cluster.
schedule: "15 3 * * *"
placement:
  required: role = backup  # Give this label to exactly one host, which should not be a node.
concurrency:
  limit: 1
retry:
  onLost: fail  # Every backup contains this job as running. A restored cluster must not repeat it.
timeouts:
  attempt: 2h
environment:
  ENDPOINTS: 127.0.0.1:7600  # Replace this with the nodes' addresses, separated by commas.
  AUTHORITY: ""  # With TLS: the path of a copy of authority.pem that the job can read.
  DIRECTORY: /var/backups/carillon
  KEEP: "14"
secrets:
  - name: backup/token
    file: TOKEN_FILE
command: |
  set -eu
  [ "$KEEP" -ge 1 ] || { echo "invalid KEEP '$KEEP': use a number of at least 1" >&2; exit 64; }
  umask 077
  cd "$DIRECTORY"
  rm -f backup-*.carillon.part
  export CARILLON_ENDPOINTS="$ENDPOINTS"
  [ -z "$AUTHORITY" ] || export CARILLON_TLS_AUTHORITY="$AUTHORITY"
  clusterctl snapshot save "backup-$(date -u +%Y%m%dT%H%M%SZ).carillon" --force --token-file "$TOKEN_FILE"
  # Old backups are deleted only after the new one has been verified.
  printf '%s\0' backup-*.carillon | head -z -n "-$KEEP" | xargs -0 -r rm -v --

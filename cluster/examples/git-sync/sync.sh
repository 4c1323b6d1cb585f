#!/bin/sh
# Applies the job files of a branch. The clone is in the attempt's directory, which the worker deletes.
set -eu

# Links become plain files, so that a commit cannot make this job read the host's files.
GIT_TERMINAL_PROMPT=0 git clone --quiet --depth 1 --config core.symlinks=false \
  --branch "$SYNC_BRANCH" -- "$SYNC_REPOSITORY" checkout
commit=$(git -C checkout rev-parse HEAD)
echo "applying commit $commit of branch $SYNC_BRANCH"

# A worker hides its own TLS directory from jobs, so the module carries a copy of the CA certificate.
if [ -f "$CARILLON_BUNDLE/authority.pem" ]; then
  : "${SYNC_TLS_AUTHORITY:=$CARILLON_BUNDLE/authority.pem}"
fi

status=0
failure=

# Runs clusterctl outside the clone, where it would look for a context file. A failure is only noted.
apply() {
  code=0
  clusterctl "$@" --commit "$commit" --max-prune "$SYNC_MAX_PRUNE" \
    --endpoint "$SYNC_ENDPOINTS" --token-file "$SYNC_TOKEN_FILE" --timeout 60s \
    ${SYNC_TLS_AUTHORITY:+--tls-authority "$SYNC_TLS_AUTHORITY"} 2>messages || code=$?
  cat messages >&2
  if [ "$code" -ne 0 ] && [ "$status" -eq 0 ]; then
    status=$code
    failure=$(sed -n 's/^error: //p' messages | tail -n 1)
  fi
}

# A submodule is an empty directory in this clone, so its jobs would be pruned.
submodules=$(git -C checkout ls-files --stage -- "./$SYNC_DIRECTORY" | grep '^160000' | cut -f 2)
if [ -n "$submodules" ]; then
  status=65
  failure="cannot sync the submodule $submodules: move it out of '$SYNC_DIRECTORY', or commit its files"
else
  apply job apply --file "checkout/$SYNC_DIRECTORY" --owner "$SYNC_OWNER" --prune --yes
fi

if [ -n "${SYNC_TEAMS_DIRECTORY:-}" ]; then
  # An invalid file in each submodule fails the sync of only the team that has it.
  if [ -d "checkout/$SYNC_TEAMS_DIRECTORY" ]; then
    echo 'a git submodule cannot be synced, so commit its files instead: true' >submodule.yaml
    find "checkout/$SYNC_TEAMS_DIRECTORY" -type d -empty -exec cp submodule.yaml {} \;
  fi
  apply team sync "checkout/$SYNC_TEAMS_DIRECTORY"
fi

if [ "$status" -ne 0 ]; then
  # The last line of standard error becomes the run's error, so it has to name the file and the line.
  [ -z "$failure" ] || printf '%s\n' "$failure" >&2
  exit "$status"
fi
printf '{"commit": "%s"}' "$commit" >&3

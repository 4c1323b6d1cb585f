#!/bin/sh
# Applies the job files of a branch. The clone is in the attempt's directory, which the worker deletes.
set -eu

# Links become plain files, so that a commit cannot make this job read the host's files.
GIT_TERMINAL_PROMPT=0 git clone --quiet --depth 1 --config core.symlinks=false \
  --branch "$SYNC_BRANCH" -- "$SYNC_REPOSITORY" checkout
commit=$(git -C checkout rev-parse HEAD)
echo "applying commit $commit of branch $SYNC_BRANCH"

# A submodule is an empty directory in this clone, so its jobs would be pruned.
submodules=$(git -C checkout ls-files --stage -- "./$SYNC_DIRECTORY" | grep '^160000' | cut -f 2)
if [ -n "$submodules" ]; then
  echo "cannot sync the submodule $submodules: move it out of '$SYNC_DIRECTORY', or commit its files" >&2
  exit 65
fi

# A worker hides its own TLS directory from jobs, so the module carries a copy of the CA certificate.
if [ -f "$CARILLON_BUNDLE/authority.pem" ]; then
  : "${SYNC_TLS_AUTHORITY:=$CARILLON_BUNDLE/authority.pem}"
fi

# Stay outside the clone, where clusterctl would look for a context file.
clusterctl job apply --file "checkout/$SYNC_DIRECTORY" --commit "$commit" \
  --owner "$SYNC_OWNER" --prune --max-prune "$SYNC_MAX_PRUNE" --yes \
  --endpoint "$SYNC_ENDPOINTS" --token-file "$SYNC_TOKEN_FILE" --timeout 60s \
  ${SYNC_TLS_AUTHORITY:+--tls-authority "$SYNC_TLS_AUTHORITY"}
printf '{"commit": "%s"}' "$commit" >&3

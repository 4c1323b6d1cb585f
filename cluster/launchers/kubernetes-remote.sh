# shellcheck shell=sh disable=SC2034
# Runs in a pod, after podman-remote.sh. The pod's first process only waits for this script (see kubernetes-pod.sh).

is_in_pod=1

# The command's output and result cannot reach the worker once the stream has ended, so the command is stopped.
guard() {
  trap '' TERM
  while read -r word; do [ "$word" != term ] || kill -TERM $$; done
  kill -TERM $$
}

run_in_pod() {
  echo $$ >/.carillon/script || exit
  run as-records
  final_status=$?
  true >/.carillon/done
  # The stream stays open for as long as any process could write to it.
  kill -KILL -1 2>/dev/null
  return $final_status
}

# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Defines the pod of the launcher `kubernetes`, and reads its state.

templates=/etc/carillon/pod-templates

# The pod's first process. It waits $1 seconds for the script, and passes SIGTERM on to it. After a script that has
# reported its end, it stays for a while, because its own exit could cut off the output. After SIGTERM it fails,
# or the kubelet would not record an eviction. The text must not contain double quotes or backslashes, which are
# special in JSON, or two dollar signs in a row, which are in Kubernetes.
first_process='cd /.carillon; script=; ending=; left=$1; '
first_process+='trap '\''ending=143; [ ! -s script ] || { read -r script <script; kill -TERM $script; }'\'' TERM; '
first_process+='pause() { sleep 1 & wait $!; }; '
first_process+='may_wait() { left=$((left - 1)); [ $left -ge 0 ] && [ x$ending = x ]; }; '
first_process+='until [ -s script ]; do may_wait || exit 143; pause; done; read -r script <script; '
first_process+='while kill -0 $script 2>/dev/null; do pause; done; '
first_process+='left=60; while [ -e done ] && may_wait; do pause; done; exit ${ending:-0}'

# Sets `answer` to the operator's template with the attempt's settings. Every value has passed a pattern that
# admits no quotes.
define_pod() {
  local file=$templates/$template.yaml limit='' amounts='' policy='' names unit
  local times='{.spec.activeDeadlineSeconds},{.spec.terminationGracePeriodSeconds}'
  if [ ! -e "$file" ] && [ "$template" = default ]; then file=${0%/*}/kubernetes-pod.yaml; fi
  names=$(find -L $templates -maxdepth 1 -name '*.yaml' -printf ', %f' 2>/dev/null | sed 's/\.yaml//g') || true
  [ -e "$file" ] ||
    not_started "the worker has no pod template '$template' in $templates${names:+: use one of ${names:2}}"
  call patch --local --filename "$file" --patch '{}' \
    --output 'jsonpath={.kind} {.spec.containers[?(@.name=="job")].name} '"$times" ||
    not_started "cannot read the pod template $file: $error"
  [[ $answer =~ ^Pod\ job\ ([0-9]*),([0-9]*)$ ]] || not_started "$file must contain one Pod with a container named 'job'"

  # A pod can outlive all workers, so Kubernetes also enforces the timeout, a while after the worker would.
  # A job without a timeout has one of ten years.
  local never=$((10 * 365 * 86400)) own=${BASH_REMATCH[1]} own_grace=${BASH_REMATCH[2]} seconds
  seconds=$((${CARILLON_VAR_CARILLON_TIMEOUT_MS:-${never}000} / 1000 + 600))
  [ $seconds -ge "${own:-$never}" ] || limit="\"activeDeadlineSeconds\": $seconds,"
  # An eviction gives the command its own grace period, unless the template has one.
  seconds=$((${CARILLON_KILL_GRACE_MS:-0} / 1000))
  [[ -n $own_grace || $seconds -le 30 ]] || limit+="\"terminationGracePeriodSeconds\": $seconds,"
  # As for a container, 512m means 512 MiB. Kubernetes would read it as a fraction of a byte.
  unit=${memory//[^kmgKMG]/}
  [ -z "$memory" ] || amounts="\"memory\": \"${memory%%[kmgKMG]*}${unit^}i\""
  [ -z "$cpus" ] || amounts+="${amounts:+, }\"cpu\": \"$cpus\""
  local -A policies=([missing]=IfNotPresent [always]=Always [never]=Never)
  [ -z "$pull" ] || policy="\"imagePullPolicy\": \"${policies[$pull]}\","
  call patch --local --filename "$file" --output json --patch "{
    \"metadata\": {
      \"name\": \"$pod\",
      \"labels\": {
        \"app.kubernetes.io/managed-by\": \"carillon\",
        \"carillon/execution\": \"${CARILLON_VAR_CARILLON_EXECUTION//[^A-Za-z0-9]/}\"},
      \"annotations\": {\"carillon/job\": \"${CARILLON_VAR_CARILLON_JOB//[^A-Za-z0-9._\/-]/}\"}},
    \"spec\": {
      $limit \"restartPolicy\": \"Never\", \"hostPID\": false, \"shareProcessNamespace\": false,
      \"containers\": [{
        \"name\": \"job\", \"image\": \"$image\", $policy \"args\": null,
        \"command\": [\"/bin/sh\", \"-c\", \"$first_process\", \"carillon\", \"120\"],
        \"resources\": {\"requests\": {$amounts}, \"limits\": {$amounts}},
        \"volumeMounts\": [{\"name\": \"carillon\", \"mountPath\": \"/.carillon\"}]}],
      \"volumes\": [{\"name\": \"carillon\", \"emptyDir\": {\"medium\": \"Memory\", \"sizeLimit\": \"64Mi\"}}]}}" ||
    not_started "cannot apply the options to the pod template $file: $error"
}

# The variables that `read_state` sets. All are empty if the pod does not exist.
job_state='.status.containerStatuses[?(@.name=="job")].state'
declare -A fields=(
  [phase]='{.status.phase}' [reason]='{.status.reason}' [message]='{.status.message}'
  [deleted]='{.metadata.deletionTimestamp}' [machine]='{.spec.nodeName}'
  [disrupted]='{.status.conditions[?(@.type=="DisruptionTarget")].status}'
  [cause]='{.status.conditions[?(@.type=="DisruptionTarget")].message}'
  [scheduling]='{.status.conditions[?(@.type=="PodScheduled")].message}'
  [waiting]="{.status.initContainerStatuses[*].state.waiting.reason}{$job_state.waiting.reason}"
  [waiting_message]="{.status.initContainerStatuses[*].state.waiting.message}{$job_state.waiting.message}"
  [running]="{$job_state.running.startedAt}" [exit_code]="{$job_state.terminated.exitCode}"
  [end_reason]="{$job_state.terminated.reason}" [end_message]="{$job_state.terminated.message}"
)

read_state() {
  error=''
  call get pod "$pod" --ignore-not-found --output "jsonpath=$(printf '%s{"\\037"}' "${fields[@]}")" || return
  IFS=$'\037' read -r "${!fields[@]}" _ <<<"${answer//$'\n'/ }"
}

# Whether the pod is being removed for a reason that has nothing to do with its command.
is_disrupted() { [[ -z $phase || -n $deleted || $disrupted == True ]]; }

disruption() { if [ "$disrupted" = True ]; then echo "evicted ($cause)"; else echo deleted; fi; }

# Some obstacles, such as a volume that cannot be mounted, appear only in events.
last_warning() {
  call get events --field-selector "involvedObject.name=$pod,type=Warning" --output 'jsonpath={.items[-1:].message}' ||
    answer=''
  echo "${answer:-${waiting:-$phase}}"
}

failed_setup() {
  local each='{range .status.initContainerStatuses[?(@.state.terminated.exitCode!=0)]}'
  call get pod "$pod" --output "jsonpath=${each}the init container {.name} exited with {.state.terminated.exitCode} {end}" &&
    echo "$answer"
}

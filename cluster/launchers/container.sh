# shellcheck shell=bash disable=SC2154,SC2034
# The options that mean the same for a container and for a pod. The patterns keep a value from becoming a flag,
# or from adding settings to its own flag or field.

part='[A-Za-z0-9_][A-Za-z0-9_.-]*' size='[0-9]+(\.[0-9]+)?[kmgKMG](i|i?[bB])?'

read_container_options() {
  option image "($part:[0-9]+/)?$part(/$part)*(:$part)?(@sha256:[0-9a-f]+)?" reports:3
  option pull 'missing|always|never' always ''
  option memory "$size" 512m ''
  option cpus '[0-9]+(\.[0-9]+)?|[1-9][0-9]{0,8}m' 0.5 ''
  # Kubernetes writes 0.5 as 500m.
  [[ $cpus != *m ]] || printf -v cpus %d.%03d $((${cpus%m} / 1000)) $((${cpus%m} % 1000))
}

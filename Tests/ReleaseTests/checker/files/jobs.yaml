# The jobs that parts/runs.py applies. Commands print their variables, except paths, and the checks read the log.
# The kits before 0.7.0 were written without stopOnError, mayMove, sshHosts, spread, repeatOnChange and
# `undoes: all`. The upgrade adds those keys to the stored jobs, so the file applies again without drift.
x-common: &common
  directory: /
  environment: {MODE: 0755, VERSION: 1.10, AT: 22:00, SWITCH: on}
jobs:
  - <<: *common
    name: greet
    stopOnError: false
    command: |
      env | grep -v =/
      [ "$who" != nobody ] || exit 3
    successExitCodes: [3]
    timeouts: {attempt: 1h30m}
    payloadSchema:
      type: object
      required: [who]
      additionalProperties: false
      properties:
        who: {x-variable: true, type: string}
        times: {x-variable: true, type: integer, default: 2}
        loud: {x-variable: true, type: boolean, default: no}
        tone: {x-variable: true, type: string, enum: [warm, dry], default: warm}
    schedules:
      - {name: leap, cron: "0 2 29 2 *", zone: Europe/Berlin, payload: {who: everybody, times: 4}}

  # The first attempt for the item in `hang` lasts until the node is killed.
  - <<: *common
    name: compress
    stopOnError: false
    mayMove: true
    placement: {required: role = web}
    payloadSchema:
      properties:
        hang: {x-variable: true, type: string, default: nothing}
        status: {x-variable: true, type: integer, default: 0}
    steps:
      - name: find
        repeatOnChange: false
        command: |
          echo '{"files": ["a.log", "b.log", {"n": 3}]}' >&3
          exit "$status"
      - name: pack
        repeatOnChange: false
        needs: [find]
        forEach: /results/find/files
        parallel: 1
        spread: true
        command: |
          env | grep -v =/
          [ "$CARILLON_ITEM $CARILLON_ATTEMPT" != "$hang 1" ] || exec sleep 300
          echo "[$CARILLON_ITEM_JSON]" >&3
      - name: sum
        repeatOnChange: false
        needs: [find, pack]
        command: |
          env | grep -v =/
          echo "[$(cat "$CARILLON_RESULTS"), $(cat "$CARILLON_CHILDREN")]" >&3
      - {name: diagnose, needs: [sum], when: failure, undoes: all, command: "true"}
      - {name: tidy, needs: [sum], when: always, undoes: all, command: "true"}

  - <<: *common
    name: restart
    mayMove: true
    sshHosts: false
    placement: {required: role = web}
    target: {mode: all, wave: 1}
    payloadSchema:
      properties:
        hang: {x-variable: true, type: string, default: nothing}
    steps:
      - {name: drain, repeatOnChange: false, on: host = web1, command: env | grep -v =/}
      - name: start
        stopOnError: false
        repeatOnChange: false
        needs: [drain]
        command: |
          env | grep -v =/
          [ "$CARILLON_HOST $CARILLON_ATTEMPT" != "$hang 1" ] || exec sleep 300
---
name: launched
launcher: record
launcherOptions: {image: "reports:3"}
command: |
  [ "$CARILLON_ATTEMPT" -gt 1 ] && echo "[\"$shop\", \"$COLOUR\", ${#WORD}, $(wc -c <"$KEY"), $(wc -c <&5)]" >&3
shell: /bin/sh
directory: /usr
environment: {COLOUR: red}
retry: {retries: 1, delay: 100ms}
secrets:
  - {name: kit/word, environment: WORD}
  - {name: kit/file, file: KEY}
  - {name: kit/descriptor, descriptor: 5}
payloadSchema:
  properties:
    shop: {x-variable: true, type: string}

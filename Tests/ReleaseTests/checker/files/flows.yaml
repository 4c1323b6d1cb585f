# The flow that parts/flows.py applies.
# The kits before 0.7.0 were written without stopOnError, mayMove and repeatOnChange.
# The upgrade adds those keys to the stored job, so the file applies again without drift.
name: load
workspace: true
stopOnError: false
mayMove: true
placement: {required: host = web1}
payloadSchema:
  properties:
    hang: {x-variable: true, type: boolean, default: false}
    fail: {x-variable: true, type: boolean, default: false}
    env: {x-variable: true, type: string, default: prod}
steps:
  - name: fetch
    repeatOnChange: false
    command: |
      printf '%s\n' a b c >orders.csv
      printf '%s\n' rows=3 'source=north pole' >>"$CARILLON_OUTPUT"
      echo '{"changed": true}' >&3
  # This condition is evaluated before the kill, and those of `too-many` and `report` after it.
  - {name: empty, repeatOnChange: false, needs: [fetch], condition: outputs.fetch.rows = 0, command: exit 1}
  - name: copy
    repeatOnChange: false
    needs: [fetch, empty]
    condition: outputs.fetch.rows > 0
    retries: 0
    # With `hang`, the first attempt lasts until the kill. With `fail`, only a requeue succeeds.
    command: |
      echo copying
      [ "$hang $CARILLON_ATTEMPT" != "true 1" ] || exec sleep 300
      [ "$fail" = false ] || [ -e tried ] || { touch tried; exit 3; }
      cp orders.csv copy.csv && echo "copied=$(wc -l <copy.csv)" >>"$CARILLON_OUTPUT"
  - {name: too-many, repeatOnChange: false, needs: [copy], condition: outputs.fetch.rows > 100, command: exit 1}
  - name: report
    repeatOnChange: false
    needs: [copy, too-many]
    condition: results.fetch.changed = true AND outputs.fetch.rows = 3 AND params.env = prod
    environment: {MODE: fast}
    secrets: [{name: kit/word, environment: WORD}]
    command: |
      printf '{"rows": %s, "source": "%s", "copied": %s, "file": "%s", "mode": "%s", "word": %s}' \
        "$rows" "$source" "$copied" "$(xargs <"$CARILLON_WORKSPACE/copy.csv")" "$MODE" "${#WORD}" >&3
  - {name: alarm, needs: [report], when: failure, undoesNothing: true, command: "true"}
  - name: tidy
    needs: [report]
    when: always
    undoes: [copy]
    command: echo "[\"$CARILLON_OUTCOME\", \"$CARILLON_WORKSPACE_LOST\", \"$(find copy.csv)\"]" >&3

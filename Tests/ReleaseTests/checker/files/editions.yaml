# The jobs that parts/editions.py applies. It replaces COPY with the name of the copy.
edition: 2027
jobs:
  - name: copy-table-COPY
    directory: /
    payloadSchema:
      properties:
        table: {x-variable: true, type: string}
        to: {x-variable: true, type: string}
        count: {x-variable: true, type: integer}
    # The first attempt for `orders` lasts until the kill.
    command: |
      echo copying
      [ "$table $CARILLON_ATTEMPT" != "orders 1" ] || exec sleep 300
      echo "copied=$table:$to:$count:$CARILLON_HOST" >>"$CARILLON_OUTPUT"

  - name: migrate-COPY
    directory: /
    on: role = etl
    payloadSchema:
      properties:
        database: {x-variable: true, type: string}
    steps:
      - name: list
        command: printf '%s\n' 'tables<<END' users orders END total=2 >>"$CARILLON_OUTPUT"
      - name: each
        job: copy-table-COPY
        needs: [list]
        forEach: /outputs/list/tables
        spread: true
        inputs: {table: item, to: params.database, count: outputs.list.total}
      - name: report
        needs: [each]
        inputs: {lines: outputs.each.copied}
        command: echo "\"$CARILLON_HOST $(echo $lines)\"" >&3
      - {name: rollback, when: failure, undoes: [each], command: "true"}
      - {name: tidy, when: always, undoes: all, command: 'echo "\"$CARILLON_OUTCOME\"" >&3'}

  - name: publish-COPY
    directory: /
    retries: 0
    steps:
      - {name: lock, command: "true"}
      - {name: load, needs: [lock], command: 'echo rows=3 >>"$CARILLON_OUTPUT"'}
      - {name: verify, needs: [load], command: exit 3}
      - {name: announce, needs: [verify], command: 'echo "$rows" >&3'}
      - {name: unlock, when: failure, undoes: [lock], command: "true"}

  # The host web2 joins only after the kill, so this listener's events wait until then.
  - name: resize-COPY
    directory: /
    on: web2
    event: server.resized.COPY
    filter: payload.cores > 8
    coalesce: true
    command: cat >&3

  - name: daily-COPY
    directory: /
    retries: 0
    schedule: 0 2 29 2 *
    timezone: UTC
    command: test "${CARILLON_DUE%%-*}" != 2020

name: nightly-etl
version: 1.0.0
description: Sums up each day's orders by region
capabilities:
  jobs:
    handlers:
      - name: nightly-etl
        description: Reads lines of ORDER,AMOUNT from $DATA/inbox/DAY/REGION.csv, and writes $DATA/totals/DAY.csv
        # Each day has its own orders, so no run replaces one that was missed or has failed.
        schedules: [{name: default, cron: "30 2 * * *", catchUp: each}]
        concurrency: 1
        # All steps run on one host, in a directory that belongs to the run.
        workspace: true
        environment: {DATA: /srv/orders}
        payloadSchema:
          type: object
          properties:
            date:
              x-variable: true
              type: string
              pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
              description: The day to load. The default is the day before the scheduled time.
        steps:
          - name: extract
            retries: 3
            retryDelay: 5m
            command: |
              # CARILLON_DUE begins with the date in the schedule's time zone.
              day=${date:-$(date -u -d "${CARILLON_DUE%%T*} yesterday" +%F)}
              mkdir -p raw sums
              if [ -d "$DATA/inbox/$day" ]; then cp "$DATA/inbox/$day"/*.csv raw; fi
              echo "day=$day" >> "$CARILLON_OUTPUT"
              echo "files=$(ls raw | wc -l)" >> "$CARILLON_OUTPUT"
              ls raw | jq -nR '[inputs | rtrimstr(".csv")]' >&3
          # On a day without orders, this step and the next two are skipped.
          - name: transform
            needs: [extract]
            condition: outputs.extract.files > 0
            forEach: /results/extract
            parallel: 4
            command: |
              awk -F, '{ sum += $2 } END { print ENVIRON["CARILLON_ITEM"] "," sum }' \
                "raw/$CARILLON_ITEM.csv" > "sums/$CARILLON_ITEM.csv"
          - name: load
            needs: [transform]
            command: mkdir -p "$DATA/totals" && cat sums/*.csv > "$DATA/totals/$day.csv"
          # A backfill must not present an old day as the latest.
          - name: publish
            needs: [load]
            condition: backfill = false
            command: ln -sf "totals/$day.csv" "$DATA/latest.csv"
          # This step only reports, so a requeue keeps the steps that completed before it.
          - name: report
            when: always
            undoes: none
            command: echo "the run for $day is $CARILLON_OUTCOME"

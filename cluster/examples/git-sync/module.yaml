# Copy this directory and edit the environment below. docs/guides/job-files.md explains the setup.
# For a cluster with TLS, also copy its authority.pem into this directory.
name: git-sync
version: 2.1
description: Applies the job files of a git repository.
capabilities:
  jobs:
    handlers:
      - name: git-sync
        description: Makes the cluster's jobs match the repository.
        handler: sync.sh
        schedule: "*/5 * * * *"
        # The token goes only to a worker that runs nothing but this module.
        placement: {required: role=git-sync}
        # With two runs at once, an older commit could be applied after a newer one.
        concurrency: 1
        timeout: 4m
        retries: 0
        environment:
          SYNC_REPOSITORY: https://git.example.org/ops/jobs.git
          SYNC_BRANCH: main
          SYNC_DIRECTORY: jobs
          # To sync teams too, name a directory outside SYNC_DIRECTORY with a subdirectory for each team.
          # SYNC_TEAMS_DIRECTORY: teams
          SYNC_OWNER: git
          SYNC_MAX_PRUNE: 50%
          SYNC_ENDPOINTS: 127.0.0.1:7600
        secrets:
          - {name: git-sync/token, file: SYNC_TOKEN_FILE}
  routes:
    # The request's body is never used, so a replayed request only causes one more sync.
    - {name: push, event: git-sync.pushed, secret: git-sync/hook}
  events:
    listeners:
      - name: git-sync-on-push
        event: git-sync.pushed
        coalesce: true
        steps:
          - {name: git-sync, payload: {}}

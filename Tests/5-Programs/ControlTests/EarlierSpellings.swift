/// Every command and flag that has ever been documented, all of which must keep working. A line has the
/// words of a command, its aliases after `|`, and its flags.
enum EarlierSpellings {
  static let text = """
    status
    job|jobs
    job list|ls --filter --failing --limit
    job get|show
    job create --handler --module --description --enable --no-enable --queue --priority --concurrency \
      --schedule --zone --config --payload-schema --label --index-label --command --script --shell \
      --input --env --directory --user --wait-for-background --no-wait-for-background --at-boot \
      --no-at-boot --keep-background --no-keep-background --success-exit-code --on --prefer --target \
      --wave --wave-pause --stop-after --wait-for-host --seen-within --child-policy --step \
      --concurrency-per-key --concurrency-pointer --rate --burst --rate-pointer --pool \
      --fairness-pointer --fairness-weight --on-duplicate --dedup-pointer --dedup-window --approval \
      --approval-not-self --no-approval-not-self --approval-expires-after --notify --notify-on \
      --notify-longer-than --notify-start-within --notify-success-within --notify-remind-every \
      --attempt-timeout --total-timeout --progress-timeout --start-within --finish-within --kill-grace \
      --without-contact --retries --backoff --retry-delay --retry-multiplier --retry-max-delay \
      --retry-jitter --final-exit-code --on-lost --lost-limit --log-size --log-overflow --isolation \
      --writable --secret --mask-defaults --no-mask-defaults --mask --memory --cpu-time --cpu-permille \
      --processes --open-files --file-size --scratch-size --network --no-network --strict-limits \
      --no-strict-limits --keep-completed --keep-completed-count --keep-completed-size --keep-failed \
      --keep-failed-count --keep-failed-size --keep-cancelled --keep-cancelled-count \
      --keep-cancelled-size --keep-last --dry-run
    job update --handler --module --description --enable --no-enable --queue --priority --concurrency \
      --schedule --zone --config --payload-schema --label --index-label --command --script --shell \
      --input --env --directory --user --wait-for-background --no-wait-for-background --at-boot \
      --no-at-boot --keep-background --no-keep-background --success-exit-code --on --prefer --target \
      --wave --wave-pause --stop-after --wait-for-host --seen-within --child-policy --step \
      --concurrency-per-key --concurrency-pointer --rate --burst --rate-pointer --pool \
      --fairness-pointer --fairness-weight --on-duplicate --dedup-pointer --dedup-window --approval \
      --approval-not-self --no-approval-not-self --approval-expires-after --notify --notify-on \
      --notify-longer-than --notify-start-within --notify-success-within --notify-remind-every \
      --attempt-timeout --total-timeout --progress-timeout --start-within --finish-within --kill-grace \
      --without-contact --retries --backoff --retry-delay --retry-multiplier --retry-max-delay \
      --retry-jitter --final-exit-code --on-lost --lost-limit --log-size --log-overflow --isolation \
      --writable --secret --mask-defaults --no-mask-defaults --mask --memory --cpu-time --cpu-permille \
      --processes --open-files --file-size --scratch-size --network --no-network --strict-limits \
      --no-strict-limits --keep-completed --keep-completed-count --keep-completed-size --keep-failed \
      --keep-failed-count --keep-failed-size --keep-cancelled --keep-cancelled-count \
      --keep-cancelled-size --keep-last --dry-run --no-payload-schema --no-labels --no-index-labels \
      --no-env --no-success-exit-codes --no-steps --no-pools --no-notify --no-notify-on \
      --no-final-exit-codes --no-writable --no-secrets --no-masks --set-env --unset-env
    job enable
    job disable --note
    job run --content-type --payload --queue --priority --label --delay --not-before --start-by \
      --dedup-key --on-duplicate --causation --correlation --dedup-pointer --dedup-window --on --prefer \
      --target --wave --wave-pause --stop-after --wait-for-host --seen-within --child-policy --parent \
      --children --concurrency-key --fairness-key --fairness-weight --pool --attempt-timeout \
      --total-timeout --progress-timeout --start-within --finish-within --kill-grace --without-contact \
      --retries --backoff --retry-delay --retry-multiplier --retry-max-delay --retry-jitter \
      --final-exit-code --on-lost --lost-limit --finish-by --wait --events --force --dry-run
    job outcomes --by --since
    job export
    job apply -f --file --owner --prune --dry-run --yes
    job delete|rm --yes --live
    schedule|schedules
    schedule list|ls --job
    schedule get|show
    schedule create --job --cron --every --anchor --at --zone --start --end --calendar --exclude \
      --pause-on-failure --no-pause-on-failure --queue --priority --max-runs --jitter --spread --overlap \
      --buffer-limit --lateness --catch-up --catch-up-window --catch-up-limit --content-type --payload \
      --description --enable --no-enable --label --dry-run
    schedule update --cron --every --anchor --at --zone --start --end --calendar --exclude \
      --pause-on-failure --no-pause-on-failure --queue --priority --max-runs --jitter --spread --overlap \
      --buffer-limit --lateness --catch-up --catch-up-window --catch-up-limit --content-type --payload \
      --description --enable --no-enable --label --dry-run --no-calendars --no-exclusions --no-labels
    schedule preview --cron --every --zone --after -n
    schedule pause --note --until --for
    schedule resume
    schedule trigger --overlap --payload
    schedule forecast --from --until --job --filter -n --limit
    schedule skip --next --at --undo
    schedule skipped --filter
    schedule backfill --from --until --skip --overlap --rate --yes --dry-run --no-wait
    schedule delete|rm --yes
    calendar|calendars
    calendar list|ls --filter
    calendar get|show
    calendar create --day --window --zone --description --label --dry-run
    calendar add
    calendar update --day --no-days --window --no-windows --zone --description --label --no-labels \
      --dry-run
    calendar delete|rm --yes --dry-run
    execution|executions|exec
    execution list|ls --job --state --queue --host --worker --label --error --dead-letters --since \
      --until --filter --oldest-first -n --limit --continue
    execution get|show
    execution run|enqueue --content-type --payload --queue --priority --label --delay --not-before \
      --start-by --dedup-key --on-duplicate --causation --correlation --dedup-pointer --dedup-window \
      --on --prefer --target --wave --wave-pause --stop-after --wait-for-host --seen-within \
      --child-policy --parent --children --concurrency-key --fairness-key --fairness-weight --pool \
      --attempt-timeout --total-timeout --progress-timeout --start-within --finish-within --kill-grace \
      --without-contact --retries --backoff --retry-delay --retry-multiplier --retry-max-delay \
      --retry-jitter --final-exit-code --on-lost --lost-limit --finish-by --wait --events --force \
      --dry-run
    execution logs|log -f --follow --attempt --tail
    execution flow --depth --failed -f --follow
    execution abandon --yes --reason --cancel --force
    execution cancel --job --state --queue --host --worker --label --error --dead-letters --since \
      --until --filter --yes --dry-run --no-wait --reason --grace
    execution requeue --job --state --queue --host --worker --label --error --dead-letters --since \
      --until --filter --yes --dry-run --no-wait --failed --failed-only --keep-definition --payload \
      --wait
    execution discard --job --state --queue --host --worker --label --error --dead-letters --since \
      --until --filter --yes --dry-run --no-wait
    execution delete|rm --yes
    execution approvals --job -n --limit
    execution approve --note --revision
    execution refuse --note
    queue|queues
    queue list|ls
    queue get|show
    queue update --concurrency --depth-limit --rate --burst --concurrency-per-key --depth-limit-per-key \
      --weight --no-weights --window --no-windows --description --label --no-labels --dry-run
    queue pause --note --until --for
    queue resume
    queue purge --job --state --queue --host --worker --label --error --dead-letters --since --until \
      --filter --yes --dry-run --no-wait
    queue reprioritize --priority --job --state --queue --host --worker --label --error --dead-letters \
      --since --until --filter --yes --dry-run --no-wait
    pool|pools
    pool list|ls --filter
    pool get|show
    pool create --units --description --label --dry-run
    pool update --units --description --label --no-labels --dry-run
    pool delete|rm --yes --dry-run
    hold|holds
    hold list|ls --filter
    hold release
    freeze --until --for --note --scope --filter --dry-run
    unfreeze --make-up
    operation|operations|op
    operation list|ls --state --kind --filter -n --limit
    operation get|show
    operation wait
    operation cancel|stop
    event|events
    event list|ls --name --source --key --filter -n --limit -f --follow --offset --system --delayed
    event publish --key --content-type --payload --source --header --causation --correlation \
      --not-before --delay --dry-run
    event cancel
    event trace --all
    event replay --to --since --until --from --through --rate --events --source --key --filter --system \
      --no-system --yes --dry-run --no-wait
    event type|types
    event type list|ls --filter
    event type get|show
    event type create --schema --description --owner --keep --keep-count --keep-size --consumers-win \
      --no-consumers-win --hard-cap --label --dry-run
    event type update --schema --description --owner --keep --keep-count --keep-size --consumers-win \
      --no-consumers-win --hard-cap --label --dry-run --no-schema --no-labels
    event type delete|rm --yes --dry-run
    consumer|consumers
    consumer list|ls --filter
    consumer get|show
    consumer create --from-start --from --since --events --source --key --filter --system --no-system \
      --mode --max-in-flight --max-deliveries --ack-timeout --backoff --retry-delay --retry-max-delay \
      --retry-multiplier --retry-jitter --job --coalesce --no-coalesce --reenter --lagging-after \
      --description --label --dry-run
    consumer update --events --source --key --filter --system --no-system --mode --max-in-flight \
      --max-deliveries --ack-timeout --backoff --retry-delay --retry-max-delay --retry-multiplier \
      --retry-jitter --job --coalesce --no-coalesce --reenter --lagging-after --description --label \
      --dry-run --all-events --no-labels
    consumer pause --note --until
    consumer resume
    consumer seek --yes --to-start --to-end --offset --time
    consumer follow|consume -n --count
    consumer fetch -n --count --wait --ack
    consumer ack|acknowledge --up-to
    consumer reject|nack --reason --delay --final
    consumer dead-letters|dead-letter|dead
    consumer dead-letters list|ls --filter -n --limit
    consumer dead-letters requeue --filter --all --yes --dry-run --no-wait
    consumer dead-letters discard --filter --all --yes --dry-run --no-wait
    consumer delete|rm --yes --dry-run
    notice|notices
    notice list|ls --job --to --undelivered -n --limit
    notice setup|settings --smtp --from --mail-domain --smtp-user --smtp-password-secret \
      --smtp-plaintext --no-smtp-plaintext --trust --proxy --console-url --digest-window --send-timeout \
      --heartbeat-url --heartbeat-url-secret --heartbeat-interval --smtp-password-file --allow \
      --disallow --dry-run
    notice channel|channels
    notice channel list|ls
    notice channel get|show
    notice channel create --mail --url --url-secret --format --signing-secret --header --header-secret \
      --template --body-file --body --separate --no-separate --all-jobs --no-all-jobs --module --on \
      --description --dry-run
    notice channel update --mail --url --url-secret --format --signing-secret --header --header-secret \
      --template --body-file --body --separate --no-separate --all-jobs --no-all-jobs --module --on \
      --description --dry-run --no-mail --no-headers --no-header-secrets --no-modules --all-kinds
    notice channel delete|rm --yes --dry-run
    notice test
    notice retry
    notice discard --yes --rejected
    module|modules
    module apply|push --dry-run --enable --no-enable --no-check --include
    module list|ls
    module get|show
    module enable
    module disable --note
    module rollback|undo --dry-run
    module validate|check
    module delete|rm --yes
    module init --language
    module run --payload --config --event --due --secret --result -o --output
    module types --language
    module hook --payload --key --idempotency-key --sign-with --signature-header --dry-run
    import
    import crontab --format --user --cron --mail-output --no-mail-output --on --prefer --zone --queue \
      --notify --overlap --catch-up --set --dry-run --out --strict --prune --overwrite --update-defaults \
      --yes
    import systemd --user --unit-path --on --prefer --zone --queue --notify --overlap --catch-up --set \
      --dry-run --out --strict --prune --overwrite --update-defaults --yes
    import enable --keep-waiting
    import disable
    import move --on
    worker|workers
    worker list|ls
    worker get
    worker join-command --service --label --user --queue --address --data --days --fixed-expiry
    worker drain --note --deadline --wait --undo
    host|hosts
    host list|ls --state --filter
    host get|show
    host forget
    settings|setting
    settings list|ls|show
    settings get
    settings set --dry-run
    settings reset --dry-run
    settings history
    console --node --print
    member|members
    member list --wait-voters
    member add --wait --no-wait --dry-run --expect --learner
    member replace --wait --no-wait --dry-run --expect --address
    member promote --wait --no-wait --dry-run --expect
    member remove --yes --dry-run --expect
    leader
    leader transfer
    cluster
    cluster check --full
    cert|certs
    cert init --node --client --days
    cert renew --node --days
    cert show
    access
    access grant --module --queue --name --binding --days --fixed-expiry --new-token --certificate \
      --calls --streams --bytes
    access rotate --overlap --days
    access revoke --id --binding
    access list|ls
    access tokens
    access enable --report --admin --days --no-login
    access disable
    access whoami
    access can-i --as
    login --fingerprint
    logout
    audit
    audit list|ls --since --until --who --method --subject --refused -n --limit
    audit retention
    secret|secrets
    secret list|ls --filter
    secret get|show
    secret set --module --all-modules --jobs --no-jobs --description --label --no-labels --exact \
      --dry-run
    secret update --module --all-modules --jobs --no-jobs --description --label --no-labels --dry-run
    secret delete|rm --yes --dry-run
    secret key|keys
    secret key list|ls
    secret key new
    secret key show
    secret key rotate --force
    snapshot|snapshots|backup
    snapshot save --rate --force
    snapshot inspect
    snapshot restore --data --name --address --run --index --note
    release --yes --make-up --dry-run
    recover --data --inspect --yes --confirm --name --address --discard-damaged --index --note
    doctor --node
    log-level --node --part --for
    compact --node
    zones
    zones update --dry-run --force
    version
    completion
    reference
    """
}

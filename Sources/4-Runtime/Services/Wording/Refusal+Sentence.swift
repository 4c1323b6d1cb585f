internal import Definitions
internal import Messages
internal import StateMachine
internal import Units

/// The error messages for refusals. Each says what is wrong and what to do. They are neither stored
/// nor compared between nodes, so any release may improve them.
extension Refusal {
  /// The failure that a client receives.
  var clientFailure: Failure {
    var result = failure(sentence)
    if case .unknownReference(_, let kind, let name) = self {
      result.metadata += [Failure.Entry("kind", kind.name), Failure.Entry("name", name)]
    }
    return result
  }

  var sentence: String {
    switch self {
    // Access control.
    case .denied(let denial): denial.sentence
    case .flow(let refusal): refusal.sentence
    case .gate(let refusal): refusal.sentence
    case .secret(let refusal): refusal.sentence
    case .team(let refusal): refusal.sentence
    case .calendar(let refusal): refusal.sentence
    case .host(let refusal): refusal.sentence
    case .approval(let refusal): refusal.sentence
    case .pool(let refusal): refusal.sentence
    case .rename(let obstacle, let job, let subject): obstacle.sentence(job: job, subject: subject)
    case .revision(let refusal): refusal.sentence
    case .foreignSession:
      "this session belongs to another principal (user or worker): open a new session"
    case .lastAdmin:
      """
      this change would leave no cluster-wide admin whose token is valid for at least another \
      hour: create one first with 'clusterctl access grant NAME admin'
      """
    case .belongsToAnother(.binding, let principal):
      "a role binding with this name already exists for \(principal): choose another name"
    case .belongsToAnother(_, let principal):
      """
      this token or certificate subject already identifies \(principal): use a different one, \
      or revoke the existing one
      """
    case .badSecretHash(let bytes):
      "expected the 32-byte SHA-256 hash of a random secret, but got \(bytes) bytes"
    case .publisherScope:
      """
      the publisher role can only be restricted by event names, such as 'deploy.*', not by queue or \
      module
      """
    case .signIn(let rule): rule.sentence

    // A field of the request.
    case .required("secret.modules"):
      "an admin-only secret must be restricted to at least one module"
    case .required("binding.owner"):
      "the syncer role needs the owner of its jobs, such as --owner git"
    case .required("channel.url"): "a channel needs a destination: set addresses, url or url_secret"
    case .required(let field) where field.hasSuffix(".handler"):
      "a handler or a command is required"
    case .required: "a value is required"
    case .badLaunch(_, let rule, let text):
      rule.sentence(about: rule == .omitsKeptKeys ? text : quoted(text))
    case .badPointer(let field, let text) where field.contains("dedup/by/") && !text.hasPrefix("/"):
      "invalid value \(quoted(text)): use a JSON pointer or, from machine version 11 on, headers.NAME"
    case .badPointer(_, let text):
      """
      invalid JSON pointer \(quoted(text)): it must start with '/', as in '/vm/name', and '~' \
      must be written as '~0'
      """
    case .unreadable:
      """
      cannot decode the request: it is truncated, or contains text that is not UTF-8 or has a \
      NUL character
      """
    case .textTooLong(_, let bytes, let maximum):
      "the text is too long (\(bytes) bytes): the limit is \(maximum) bytes"
    case .tooLarge(_, let bytes, let maximum):
      "the value is too large (\(bytes) bytes): the limit is \(maximum) bytes"
    case .tooMany(_, let count, let maximum): "too many items (\(count)): the limit is \(maximum)"
    case .outOfRange(let field, let value, let minimum, let maximum)
    where Refusal.isDurationSetting(field) || field.hasSuffix("rate.period"):
      """
      \(TimeSpan.milliseconds(value).exactText) is out of range: must be between \
      \(TimeSpan.milliseconds(minimum).exactText) and \
      \(TimeSpan.milliseconds(maximum).exactText)
      """
    case .outOfRange(_, let value, let minimum, let maximum):
      "\(value) is out of range: must be between \(minimum) and \(maximum)"
    case .durationOutOfRange(_, let value, let maximum):
      """
      \(value < .zero ? value.description : value.exactText) is out of range: must be between \
      0s and \(maximum.exactText)
      """
    case .timeOutOfRange(_, let after, let latest):
      """
      the time must be after the cluster's current time (\(Instant(seconds: after.seconds))), \
      and at most \((latest - after).milliseconds / 86_400_000) days later
      """
    case .unknownValue(_, let value): "the enum value \(value) is not valid for this field"
    case .badName(_, let kind, let name): sentence(kind, name)
    case .badID(_, let text):
      "invalid ID \(quoted(text)): must be 13 characters from 0-9 and A-Z"
    case .badHash: "invalid bundle hash: must be a SHA-256 hash of 64 hexadecimal digits"
    case .badPath(_, let path):
      """
      invalid path \(quoted(path)): must be a relative path inside the bundle, such as \
      'jobs/sync.py'
      """
    case .badLabelKey(_, let key): "invalid label key \(quoted(key)): must be 1 to 63 bytes long"
    case .givenTwice(_, let name): "\(quoted(name)) is specified more than once"
    case .exclusive(_, let other): "cannot be combined with \(other): use only one of them"
    case .endsBeforeStart: "the end time must be after the start time"
    case .emptyExpression: "the expression is empty: use a cron expression such as '0 2 * * *'"
    case .notUpdatable(.consumer, "job"):
      """
      cannot switch a consumer between serving clients and running a job: create a new consumer \
      instead
      """
    case .notUpdatable(let kind, let path): sentence(kind, notUpdatable: path)
    case .reservedSource:
      "the source 'carillon' is reserved for built-in events: choose another source"
    case .jsonSyntax(_, let line, let column): "invalid JSON at line \(line), column \(column)"
    case .wrongType(_, let expected): "expected \(expected.name)"
    case .unknownMember(let field, let allowed): Refusal.unknown(field, among: allowed)
    case .meaningless(let field): "\(Refusal.whyMeaningless(field)): omit it"
    case .numberExpected(_, let minimum, let maximum):
      "expected a whole number between \(minimum) and \(maximum)"
    case .noTiming:
      "a schedule needs a cron expression, an interval or a time: set cron, interval or at_time"
    case .unsupportedHere(_, let instead):
      "this field is not supported here: "
        + (instead.isEmpty ? "omit it" : "use \(instead.joined(separator: ", ")) instead")
    case .chunkSize(let bytes):
      """
      invalid chunk size \(bytes): every chunk except the last must be \
      \(BundleChunkCommand.chunkBytes) bytes
      """
    case .rerunNotConfirmed:
      """
      executions that were running at the time of the backup will be retried, as if their \
      workers had been lost: set this field to confirm
      """

    // Events and consumers.
    case .badSelector(_, let text):
      """
      \(LabelSelector.problem(of: text) ?? "invalid selector"); use a selector such as 'host = \
      db1' or 'rack = b4 AND cores >= 16'
      """
    case .tooManyPlacements(let maximum):
      """
      unfinished executions have reached the limit of \(maximum) different placement overrides \
      (worker selectors set on individual executions): wait for some to finish, or cancel them
      """
    case .badFilter: "invalid event filter: use an expression such as 'payload.size > 10'"
    case .offsetOutOfRange(_, let offset, let first, let last):
      "offset #\(offset) is outside the event log: "
        + (first > last
          ? "the log is empty, and the next event will be #\(first)"
          : "the log contains #\(first) to #\(last)")
    case .needsSetting(_, let setting): "this field requires a consumer with '\(setting)'"
    case .notDelivered(_, let offset):
      """
      the request does not match any delivery of event #\(offset), so nothing was changed: send \
      the offset and token of a delivery from this consumer
      """
    case .foreignEvent(_, let name):
      """
      this job may not emit \(quoted(name)) while the confine_roles setting is on: add the event to \
      the emitters in the manifest of the job's module; if the job has no module, grant the job's \
      worker the publisher role for the event
      """
    case .undeclaredEvent(_, let name):
      """
      event \(quoted(name)) has no event type, which the events_must_be_declared setting \
      requires: add it to a module's emitters, or run 'clusterctl event type create'
      """
    case .eventTypeFull(let type, let cap, _):
      "event type \(quoted(type)) has reached its hard cap of \(cap) bytes: let its consumers catch "
        + "up, discard their dead letters, or raise hard_cap_bytes"
    case .badHardCap:
      """
      a hard cap requires consumers_win to be set; hard_cap_bytes (1 GiB by default) must be at \
      least 1 KiB, and must be greater than retention.bytes
      """
    case .eventTypeInUse(let type, let module):
      """
      event type \(quoted(type)) is declared by module \(quoted(module)): remove it from the \
      manifest first
      """
    case .builtInEventType(let name):
      """
      \(quoted(name)) is a built-in event: to set its retention, create an event type with that \
      name
      """
    case .emitterConflict(_, let module):
      """
      module \(quoted(module)) declares a different value for this field of the same event: use the \
      same value, or set the field in only one of the modules
      """
    case .tooManyTypePatterns(let count):
      """
      the limit of \(count) event types with a wildcard has been reached: delete some, or use a \
      full event name
      """
    case .consumerHasJob(let name):
      """
      consumer \(quoted(name)) delivers its events to a job, so clients cannot read from it: \
      create a separate consumer for clients
      """

    // Resources that the request names.
    case .notFound(.incident, let name):
      "incident \(quoted(name)) not found: it may have ended; see 'clusterctl incident list'"
    case .notFound(.silence, let name):
      "silence \(quoted(name)) not found: it may have ended; see 'clusterctl silence list'"
    case .notFound(let kind, let name): "\(kind.name) \(quoted(name)) not found"
    case .unknownReference(_, .issuer, let name):
      "issuer \(quoted(name)) not found: run 'clusterctl access issuer list' to see the available names"
    case .unknownReference(let field, let kind, let name) where field.hasPrefix("binding."):
      """
      \(kind.name) \(quoted(name)) not found: run 'clusterctl \
      \(kind == .team ? "team" : kind == .queue ? "queue" : "module") list' to see the available names
      """
    case .unknownReference(_, .team, let name):
      "team \(quoted(name)) not found: an admin can create it with 'clusterctl team create'"
    case .unknownReference(_, .calendar, let name):
      "calendar \(quoted(name)) not found: create it with 'clusterctl calendar create'"
    case .unknownReference(_, .pool, let name):
      "pool \(quoted(name)) not found: create it with 'clusterctl pool create'"
    case .unknownReference(_, let kind, let name):
      "\(kind.name) \(quoted(name)) does not exist or is being deleted"
    case .ambiguous(_, .schedule, let name, let count):
      """
      \(count) schedules are named \(quoted(name)): include the job's name, as in \
      'JOB/\(name.prefix(80))'
      """
    case .ambiguous(_, .worker, let name, let count):
      """
      \(count) workers are named \(quoted(name)): use the session ID shown by 'clusterctl \
      worker list'
      """
    case .ambiguous(_, .token, let name, let count):
      "\(quoted(name)) has \(count) tokens: use the ID shown by 'clusterctl access tokens'"
    case .ambiguous(_, let kind, let name, let count):
      "\(count) \(kind.plural) are named \(quoted(name)): use the ID instead"
    case .exists(let kind, let name, _): "\(kind.name) \(quoted(name)) already exists"
    case .scheduleExists(let name, let job):
      "job \(quoted(job)) already has a schedule named \(quoted(name))"
    case .keptWhileLive(let job, _):
      """
      job \(quoted(job)) is being deleted, and its name stays in use until its last execution \
      finishes: wait, or choose another name
      """
    case .jobWatched(let job):
      """
      job \(quoted(job)) is watched, so the cluster cannot start or stop it: run its command on its \
      host, or hand the job over with 'clusterctl import enable' or 'clusterctl job update --no-watched'
      """
    case .jobNotWatched(let job):
      "job \(quoted(job)) is not watched, so the cluster starts it: remove its line from the crontab"
    case .jobDeleted(let job, let live):
      "job \(quoted(job)) has been deleted, but still has \(unfinished(live))"
    case .noModuleVersion(let module, let release):
      release.isEmpty
        ? "module \(quoted(module)) has no earlier version to roll back to"
        : "version \(quoted(release)) of module \(quoted(module)) not found"
    case .definitionGone(let id, let version, let newest):
      """
      execution \(id) ran version \(version) of its job, which is no longer stored: requeue it \
      without keep_definition to run the newest version (\(newest))
      """
    case .moduleDisabled(let job, let module):
      """
      job \(quoted(job)) belongs to module \(quoted(module)), which is disabled: enable the \
      module first
      """
    case .versionMismatch(let kind, let id, 0, _):
      """
      \(kind.name) \(quoted(id)) has been deleted, and another \(kind.name) now has the same name: \
      reload and try again
      """
    case .versionMismatch(let kind, let name, let has, let expected):
      """
      \(kind.name) \(quoted(name)) is at version \(has), but the request expected version \
      \(expected): reload it and try again
      """
    case .foreignJob(let job):
      """
      job \(quoted(job)) already exists and does not come from this module's manifest: job names are \
      unique across the cluster, so give the job another name in the manifest, or delete the \
      existing job
      """

    // The state of a resource.
    case .jobHasLiveExecutions(let job, let live):
      """
      job \(quoted(job)) has \(unfinished(live)): choose whether to cancel that work or let it \
      finish when the job is deleted
      """
    case .executionLive(let id, let state):
      """
      execution \(id) is still \(state.name): only finished executions can be requeued or \
      deleted
      """
    case .executionEnded(let id): "execution \(id) has already finished or does not exist"
    case .executionGone: "the execution does not exist or has already been deleted"
    case .jobOfExecutionDeleted(let id):
      "cannot run execution \(id) again: its job has been deleted, or it ran a one-off command"
    case .duplicateExecution(let id):
      """
      execution \(id) already holds this deduplication key: try again when it has ended or, if \
      the job is throttled, when the window has closed
      """
    case .moduleEnabled(let name): "module \(quoted(name)) is still enabled: disable it first"
    case .routeDisabled(let module):
      """
      module \(quoted(module)) is disabled, so its hooks cannot be called: enable the module \
      first
      """
    case .sessionExpired(let id): "session \(id) has ended: open a new session"
    case .logGap(let end, let offset):
      """
      the log chunk starts at offset \(offset), but the attempt's log ends at offset \(end): \
      resend from there
      """
    case .chunkGap(let chunks, let given, _):
      """
      expected chunk \(chunks) of the bundle, but got chunk \(given): resume the upload from \
      there
      """
    case .bundleCorrupt(let found, let named):
      "the uploaded data has the hash \(found) instead of \(named): upload it again"
    case .bundleUnknown(let hash): "bundle \(hash) not found: upload it first"
    case .bundleIncomplete(let hash, let received):
      "bundle \(hash) is incomplete (\(received) bytes received): finish uploading it first"
    case .zonesChanged(let inForce, let replaced):
      """
      the cluster's time zone data is \(inForce), but the request expected \(replaced): reload \
      it and try again
      """
    case .newestMember(let node):
      """
      the record of member \(node) cannot be deleted, because it has the highest member number, \
      which must never be reused
      """
    case .dueTimeDecided(let due):
      "the run at \(due) has already started or been skipped: only upcoming runs can be changed"
    case .rightsLost(let principal):
      """
      \(principal) started this operation but no longer has permission for it: start it again \
      to process the remaining items
      """
    case .operationEnded(let id): "operation \(id) has already finished"
    case .timeTaken(let id, let other):
      """
      cannot requeue execution \(id), because execution \(other) is the run of the same scheduled time: \
      wait for that run, or cancel it
      """
    case .scheduleOwesTimes(let schedule):
      """
      cannot replace the schedule '\(schedule)', because its owed times would be lost: keep its name, or \
      first use 'clusterctl schedule backfill \(schedule) --owed' or \
      'clusterctl schedule dismiss \(schedule)'
      """
    case .backfillOverlaps(let operation):
      """
      backfill \(operation) has yet to run times in this range: wait for it, cancel it, or choose \
      another range
      """
    case .superseded(let id, let newer):
      """
      execution \(id) would apply outdated state, because its listener has since received a newer \
      event for the same key: see execution \(newer), and discard this one
      """

    // Limits.
    case .entryFull:
      "the cluster is creating too many records at once: try again, or send a smaller request"
    case .queueFull(let queue, let waiting, let maximum):
      """
      queue \(quoted(queue)) is full (\(waiting) executions waiting, limit \(maximum)): try \
      again later, or raise its depth limit
      """
    case .quota(let kind, let count) where kind == .token || kind == .binding:
      "limit reached: the cluster already has \(count) \(kind.plural); revoke some first"
    case .quota(.freeze, let count):
      "limit reached: \(count) freezes are already active; end one with 'clusterctl unfreeze'"
    case .quota(.operation, let count):
      """
      limit reached: \(count) operations are already running; wait for one to finish, or cancel \
      one
      """
    case .quota(.queue, let count):
      """
      limit reached: the cluster already has \(count) queues, and queues cannot be deleted; use \
      an existing queue
      """
    case .quota(let kind, let count) where [.job, .schedule, .session, .consumer].contains(kind):
      """
      limit reached: the cluster already has \(count) \(kind.plural); delete some, or raise the \
      '\(kind.plural)' setting
      """
    case .quota(let kind, let count):
      "limit reached: the cluster already has \(count) \(kind.plural); delete some first"
    case .idempotencyKeysFull(let count):
      """
      the idempotency key table is full (\(count) keys are stored): try again later, or raise the \
      idempotency_keys setting; API clients can also omit the key, or make their keys expire sooner \
      with the idempotency-ttl header
      """
    case .idempotencyKeyReused:
      """
      this idempotency key was already used for a different request: use a new key for each new \
      request
      """
    case .tooManyListeners(let event, let count):
      """
      too many listeners (\(count)) match event \(quoted(event)): remove some, or narrow their \
      patterns or filters
      """
    case .filtersTooCostly:
      """
      evaluating the listeners' filters exceeded the request's work limit at this event: \
      publish fewer or smaller events at once, or simplify the filters
      """
    case .delayedEventsFull(let count, let bytes, _):
      """
      no capacity for these delayed events, because \(count) delayed events are already waiting \
      (\(bytes) bytes): try again later, or cancel some
      """
    case .hookCallsFull(let count):
      """
      limit reached: \(count) hook calls are already stored for deduplication; try again later, \
      or shorten the routes' 'dedup' windows
      """
    case .chainTooDeep(let depth):
      """
      this chain of events and executions has reached the maximum depth of \(depth): check for \
      a loop, or raise the chain_depth setting
      """
    case .chainTooLong(let root, let made, let maximum):
      """
      the chain of events that started with \(root) has created \(made) executions, and the \
      limit is \(maximum): check for a loop, or raise the chain_budget setting
      """
    }
  }

  /// Quotes a user's text for a message, and truncates it if it is long.
  func quoted(_ text: String) -> String {
    text.utf8.count > 80 ? "'\(text.prefix(bytes: 80))…'" : "'\(text)'"
  }

  private func unfinished(_ count: Int) -> String {
    "\(count) unfinished \(count == 1 ? "execution" : "executions")"
  }
}

extension Refusal.ResourceKind {
  fileprivate var plural: String { self == .settings ? name : "\(name)s" }
}

extension Refusal.JSONKind {
  fileprivate var name: String {
    switch self {
    case .object: "an object"
    case .list: "a list"
    case .string: "a string"
    case .flag: "true or false"
    case .duration: "a duration such as \"60s\", or a positive whole number of milliseconds"
    case .time: "a time such as \"2027-03-01T08:00:00+01:00\""
    case .interval: "a whole number followed by s, m, h, d, w, mo or y, such as \"90m\""
    case .size: "a size between 1 byte and 1024TiB, such as 4096, \"100KiB\" or \"2GiB\""
    case .timing: "an object with one of the keys cron, every or at"
    case .wave: "a number of hosts such as 2, or a percentage from \"1%\" to \"100%\""
    }
  }
}

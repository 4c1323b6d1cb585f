internal import Messages
internal import StateMachine
internal import Units

/// The message that a client gets for a refusal: what was wrong, and what would be right. It is
/// neither stored nor compared between nodes, so a release may improve the wording.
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
    case .calendar(let refusal): refusal.sentence
    case .host(let refusal): refusal.sentence
    case .approval(let refusal): refusal.sentence
    case .pool(let refusal): refusal.sentence
    case .foreignSession: "this session belongs to another principal: open one of your own"
    case .lastAdmin:
      "this would leave no admin of the whole cluster with a token for another hour: make one first, "
        + "with 'clusterctl access grant NAME admin'"
    case .belongsToAnother(.binding, let principal):
      "\(principal) has a binding of this name: choose another name"
    case .belongsToAnother(_, let principal):
      "this secret or subject proves \(principal) already: use another one, or revoke that"
    case .badSecretHash(let bytes):
      "it has \(bytes) bytes: draw a secret, and send the 32 bytes of its SHA-256"
    case .publisherScope:
      "events have no queue, and only those of hooks have a module: narrow a publisher by names, "
        + "as 'deploy.*'"
    case .signIn(let rule): rule.sentence

    // A field of the request.
    case .required("channel.url"): "a channel needs one of addresses, url and url_secret"
    case .required(let field) where field.hasSuffix(".handler"): "it is required, or a command"
    case .required: "it is required"
    case .badLaunch(_, let rule, let text): rule.sentence(about: quoted(text))
    case .badPointer(_, let text):
      "\(quoted(text)) is no JSON pointer: it begins with '/', as '/vm/name', and writes '~' as '~0'"
    case .unreadable:
      "the request cannot be decoded: it is cut, or a text in it is no UTF-8 or holds a NUL character"
    case .textTooLong(_, let bytes, let maximum):
      "it has \(bytes) bytes, at most \(maximum) are allowed"
    case .tooLarge(_, let bytes, let maximum):
      "it has \(bytes) bytes, at most \(maximum) are allowed"
    case .tooMany(_, let count, let maximum): "\(count) are given, at most \(maximum) may be"
    case .outOfRange(let field, let value, let minimum, let maximum)
    where Refusal.isDurationSetting(field) || field.hasSuffix("rate.period"):
      "it is \(TimeSpan.milliseconds(minimum).exactText) to \(TimeSpan.milliseconds(maximum).exactText), "
        + "not \(TimeSpan.milliseconds(value).exactText)"
    case .outOfRange(_, let value, let minimum, let maximum):
      "it is \(minimum) to \(maximum), not \(value)"
    case .durationOutOfRange(_, let value, let maximum):
      "\(value < .zero ? value.description : value.exactText) is not between 0s and \(maximum.exactText)"
    case .timeOutOfRange(_, let after, let latest):
      "it has to be after \(Instant(seconds: after.seconds)), the cluster's time, and at most "
        + "\((latest - after).milliseconds / 86_400_000) days later"
    case .unknownValue(_, let value): "\(value) is no value that can stand here"
    case .badName(_, let kind, let name): sentence(kind, name)
    case .badID(_, let text):
      "\(quoted(text)) is no id: those are 13 characters of 0-9 and A-Z"
    case .badHash: "it is the SHA-256 of the bundle: 64 hexadecimal digits"
    case .badPath(_, let path): "\(quoted(path)) is no path inside the bundle, as 'jobs/sync.py'"
    case .badLabelKey(_, let key): "the key \(quoted(key)) has not 1 to 63 bytes"
    case .givenTwice(_, let name): "\(quoted(name)) is given twice"
    case .exclusive(_, let other): "give it or \(other), not both"
    case .endsBeforeStart: "it lies before the start"
    case .emptyExpression: "the expression is empty"
    case .notUpdatable(.consumer, "job"):
      "a consumer serves either clients or a job for all its life: create another one"
    case .notUpdatable(let kind, let path): sentence(kind, notUpdatable: path)
    case .reservedSource:
      "'carillon' is the source of the runtime's own events: take another"
    case .jsonSyntax(_, let line, let column): "it is no JSON at line \(line), column \(column)"
    case .wrongType(_, let expected): "\(expected.name) is expected here"
    case .unknownMember(_, let allowed):
      "it is not known here; allowed are \(allowed.joined(separator: ", "))"
    case .meaningless: "it says nothing here: leave it out"
    case .numberExpected(_, let minimum, let maximum):
      "a whole number from \(minimum) to \(maximum) is expected here"
    case .noTiming: "when it is due is required: one of cron, interval and at_time"
    case .unsupportedHere(_, let instead):
      "it is not supported here: "
        + (instead.isEmpty ? "leave it out" : "give \(instead.joined(separator: ", "))")
    case .chunkSize(let bytes):
      "every chunk but the last has \(BundleChunkCommand.chunkBytes) bytes, this one has \(bytes)"
    case .rerunNotConfirmed:
      "what ran at the time of the backup is tried again, as after the loss of its worker: say that "
        + "this is wanted"

    // Events and consumers.
    case .badSelector(_, let text):
      "\(LabelSelector.problem(of: text) ?? "it cannot be read"); a selector is like 'host = db1' or "
        + "'rack = b4 AND cores >= 16'"
    case .tooManyPlacements(let maximum):
      "live executions may have \(maximum) different placements of their own: wait for some, or "
        + "cancel them"
    case .badFilter: "it is no filter over events, such as 'payload.size > 10'"
    case .offsetOutOfRange(_, let offset, let first, let last):
      "#\(offset) is outside the log: "
        + (first > last
          ? "it is empty, and the next event is #\(first)" : "it has #\(first) to #\(last)")
    case .needsSetting(_, let setting): "it acts only on a consumer that has '\(setting)'"
    case .notDelivered(_, let offset):
      "this consumer has made no such delivery of event #\(offset): send the offset and the token of a "
        + "delivery; nothing was changed"
    case .foreignEvent(_, let name):
      "this job may not emit \(quoted(name)) while the setting confine_roles is on: add it to its "
        + "module's emitters; without a module, its worker needs the role publisher for it"
    case .undeclaredEvent(_, let name):
      "\(quoted(name)) has no event type, and the setting events_must_be_declared is on: add it to a "
        + "module's emitters, or use 'clusterctl event type create'"
    case .eventTypeFull(let type, let cap, _):
      "event type \(quoted(type)) has reached its hard cap of \(cap) bytes: let its consumers catch "
        + "up, discard their dead letters, or raise hard_cap_bytes"
    case .badHardCap:
      "a hard cap needs consumers_win, is at least 1 KiB, and lies above retention.bytes; "
        + "by default it is 1 GiB"
    case .eventTypeInUse(let type, let module):
      "module \(quoted(module)) declares event type \(quoted(type)): take it out of the manifest first"
    case .builtInEventType(let name):
      "\(quoted(name)) is one of the runtime's own events: create a type of that name to give it a "
        + "retention"
    case .emitterConflict(_, let module):
      "module \(quoted(module)) declares another one for this event: give the same, or leave it to "
        + "one of the modules"
    case .tooManyTypePatterns(let count):
      "\(count) event types have a wildcard, as many as may: delete some, or use a full name"
    case .consumerHasJob(let name):
      "consumer \(quoted(name)) gives its events to a job: create another one for clients"

    // Resources that the request names.
    case .notFound(let kind, let name): "there is no \(kind.name) \(quoted(name))"
    case .unknownReference(let field, let kind, let name) where field.hasPrefix("binding."):
      "there is no \(kind.name) \(quoted(name)): name one that 'clusterctl \(kind.name) list' shows"
    case .unknownReference(_, .calendar, let name):
      "there is no calendar \(quoted(name)): create it with 'clusterctl calendar create'"
    case .unknownReference(_, .pool, let name):
      "there is no pool \(quoted(name)): create it with 'clusterctl pool create'"
    case .unknownReference(_, let kind, let name):
      "there is no \(kind.name) \(quoted(name)), or it is being deleted"
    case .ambiguous(_, .schedule, let name, let count):
      "\(count) schedules are named \(quoted(name)): write 'job/\(name.prefix(80))'"
    case .ambiguous(_, .worker, let name, let count):
      "\(count) workers are named \(quoted(name)): "
        + "give the session's id, which 'clusterctl worker list' shows"
    case .ambiguous(_, .token, let name, let count):
      "\(quoted(name)) has \(count) tokens: give the id, which 'clusterctl access tokens' shows"
    case .ambiguous(_, let kind, let name, let count):
      "\(count) \(kind.plural) are named \(quoted(name)): give the id"
    case .exists(let kind, let name, _): "there is a \(kind.name) \(quoted(name)) already"
    case .scheduleExists(let name, let job):
      "the job \(quoted(job)) has a schedule \(quoted(name)) already"
    case .keptWhileLive(let job, _):
      "the job \(quoted(job)) is deleted, and kept until its last execution has ended"
    case .jobDeleted(let job, let live):
      "the job \(quoted(job)) is deleted; \(live) of its executions still live"
    case .noModuleVersion(let module, let release):
      release.isEmpty
        ? "no earlier version of the module \(quoted(module)) is kept"
        : "no version \(quoted(release)) of the module \(quoted(module)) is kept"
    case .definitionGone(let id, let version, let newest):
      "the execution \(id) was made with version \(version) of its job, and only the newest, \(newest), "
        + "is kept: leave keep_definition out, or bring the definition back first"
    case .moduleDisabled(let job, let module):
      "the job \(quoted(job)) belongs to the module \(quoted(module)), which is disabled: enable that"
    case .versionMismatch(let kind, let id, 0, _):
      "the \(kind.name) \(quoted(id)) is deleted, and another has its name: read it again and decide anew"
    case .versionMismatch(let kind, let name, let has, let expected):
      "\(kind.name) \(quoted(name)) has version \(has), not \(expected): read it again and decide anew"
    case .foreignJob(let job):
      "the job \(quoted(job)) exists, and is not from this module's manifest: job names are unique in "
        + "the cluster, so name the handler otherwise, or delete that job"

    // The state of a resource.
    case .jobHasLiveExecutions(let job, let live):
      "\(live) executions of \(quoted(job)) live: say whether to cancel them or to let them end"
    case .executionLive(let id, let state):
      "the execution \(id) is \(state.name): only one that has ended can be requeued or deleted"
    case .executionEnded(let id): "there is no live execution \(id): it has ended, or never was"
    case .executionGone: "there is no such execution, or it was deleted before"
    case .jobOfExecutionDeleted(let id): "the job of the execution \(id) is deleted"
    case .duplicateExecution(let id): "the execution \(id) lives under this dedup key"
    case .moduleEnabled(let name): "the module \(quoted(name)) is enabled: disable it first"
    case .routeDisabled(let module):
      "the module \(quoted(module)) is disabled, and so are its hooks: enable it first"
    case .sessionExpired(let id): "the session \(id) is not open any more: say hello anew"
    case .logGap(let end, let offset):
      "the log of this attempt ends at \(end), the chunk begins at \(offset)"
    case .chunkGap(let chunks, let given, _):
      "\(chunks) chunks of the bundle are here, so that the next is \(chunks), not \(given)"
    case .bundleCorrupt(let found, let named):
      "what came has the hash \(found), not \(named): upload it again"
    case .bundleUnknown(let hash): "the bundle \(hash) was never uploaded"
    case .bundleIncomplete(let hash, let received):
      "only \(received) bytes of the bundle \(hash) are here: go on uploading"
    case .zonesChanged(let inForce, let replaced):
      "the zone data in force is \(inForce), not \(replaced): read it again"
    case .newestMember(let node): "\(node) is the newest number, which stays known"
    case .dueTimeDecided(let due): "\(due) is decided already: only coming due times can be changed"
    case .rightsLost(let principal):
      "\(principal) started it and has lost the right to: start it again for the rest"
    case .operationEnded(let id): "the operation \(id) has ended"

    // Limits.
    case .entryFull: "too many records in one batch of commands: try again, with less at once"
    case .queueFull(let queue, let waiting, let maximum):
      "queue \(quoted(queue)) holds \(waiting) of at most \(maximum) waiting executions"
    case .quota(let kind, let count) where kind == .token || kind == .binding:
      "there are \(count) \(kind.plural), as many as may be: revoke some"
    case .quota(.freeze, let count):
      "\(count) freezes are in force, as many as may be: end one with 'clusterctl unfreeze'"
    case .quota(.operation, let count):
      "\(count) operations run, as many as may: wait for one, or cancel one"
    case .quota(.queue, let count):
      "there are \(count) queues, as many as may be, and none can be deleted: use one that exists"
    case .quota(let kind, let count) where [.job, .schedule, .session, .consumer].contains(kind):
      "there are \(count) \(kind.plural), as many as may be: delete some, or raise the setting"
    case .quota(let kind, let count):
      "there are \(count) \(kind.plural), as many as may be: delete some"
    case .idempotencyKeysFull(let count):
      "\(count) idempotency keys are kept, as many as the setting allows: try again later or write "
        + "without a key; keys that come with an idempotency-ttl leave sooner"
    case .idempotencyKeyReused:
      "this idempotency key came before with another body: take a new key for a new request"
    case .tooManyListeners(let event, let count):
      "\(count) listeners match \(quoted(event)), more than one event may start"
    case .filtersTooCostly:
      "up to here the filters of listeners cost more than one request may: publish fewer or "
        + "smaller events at once, or simplify the filters"
    case .delayedEventsFull(let count, let bytes, _):
      "\(count) delayed events with \(bytes) bytes wait, which leaves no room for these: try again "
        + "later, or cancel some"
    case .hookCallsFull(let count):
      "\(count) calls of hooks are remembered, as many as may be: try again later, or shorten the "
        + "'dedup' windows of routes"
    case .chainTooDeep(let depth):
      "this chain of causes is \(depth) deep, as deep as the setting chain_depth allows"
    case .chainTooLong(let root, let made, let maximum):
      "what \(root) caused has led to \(made) executions, of \(maximum) that the setting chain_budget "
        + "allows"
    }
  }

  /// Users' text for a sentence, truncated if it is long.
  private func quoted(_ text: String) -> String {
    text.utf8.count > 80 ? "'\(text.prefix(bytes: 80))…'" : "'\(text)'"
  }

  private func sentence(_ kind: NameKind, _ name: String) -> String {
    if name.isEmpty { return "a name is required" }
    let maximum = kind == .worker ? 255 : 128
    guard name.utf8.count <= maximum else {
      return "the name has \(name.utf8.count) bytes, at most \(maximum) are allowed"
    }
    return switch kind {
    case .plain:
      "\(quoted(name)) is no name: it has a-z, 0-9, '.', '_' and '-', and begins with one of the first "
        + "two"
    case .event:
      "\(quoted(name)) is no event name: dotted parts of letters, digits, '_' and '-', as "
        + "'vm.created'"
    case .pattern:
      "\(quoted(name)) is no pattern: parts of a name or '*', and '**' at the end, as 'vm.**'"
    case .worker: "\(quoted(name)) cannot name a worker"
    case .principal: "\(quoted(name)) stands for callers without credentials: choose another name"
    case .secret:
      "\(quoted(name)) cannot name a secret: at most 128 of a-z, 0-9, '.', '_', '-' and '/', where each "
        + "part begins with a letter or digit, as in db/password"
    case .header: "\(quoted(name)) cannot name a header: write one like X-Hub-Signature-256"
    case .glob:
      "\(quoted(name)) is no pattern: letters, digits, '.', '_', '-', '/', and '*' for any text"
    case .address:
      "\(quoted(name)) is no mail address: write one like ops@example.org, without a name"
    case .recipient:
      "\(quoted(name)) is neither a mail address like ops@example.org nor a channel's name"
    case .subject: "\(quoted(name)) is no subject of a certificate, as 'CN=ci,O=Example'"
    }
  }

  /// Apply checks the spans among the settings as milliseconds.
  private static func isDurationSetting(_ field: String) -> Bool {
    if field.contains("notify.") || ["settings.digest_window", "settings.timeout"].contains(field) {
      return true
    }
    return field.hasPrefix("settings.")
      && Settings.range(of: String(field.trimmingPrefix("settings.")))?.isSpan == true
  }

  private func sentence(_ kind: ResourceKind, notUpdatable path: String) -> String {
    let fields =
      switch kind {
      case .consumer:
        "mode, filter, max_in_flight, max_deliveries, acknowledge_timeout, backoff, description, job, "
          + "coalesce, reenter, labels; a seek moves it"
      case .noticeChannel:
        "description, addresses, url, url_secret, format, signing_secret, all_jobs, modules, on"
      case .calendar: "description, zone, days, windows, labels"
      case .settings:
        "payload_bytes, result_bytes, event_bytes, log_bytes_per_attempt, queue_depth, sessions, "
          + "schedules, jobs, idempotency_keys, idempotency_age, session_ttl, kill_grace, lateness, "
          + "catch_up_window, chain_depth, chain_budget, retention, event_retention, audit_age, "
          + "consumers, events_must_be_declared, redaction_rules, no_default_masking, confine_roles"
      case .secret: "value, description, modules, no_jobs, labels"
      case .eventType:
        "description, schema, retention, hard_cap_bytes, consumers_win, owner, labels"
      default: kind.updatableFields?.joined(separator: ", ") ?? ""
      }
    return "\(quoted(path)) is no field that can be updated"
      + (fields.isEmpty ? "" : ": those are \(fields)")
  }
}

extension Refusal.ResourceKind {
  fileprivate var plural: String { self == .settings ? name : "\(name)s" }
}

extension Refusal.SignInRule {
  fileprivate var sentence: String {
    switch self {
    case .accessOff: "access control is off, so nobody has to sign in"
    case .noCredential: "a sign-in needs a token, or a client certificate that an admin has granted"
    case .credentialEnded: "this credential was revoked or has ended: sign in with a valid one"
    case .ticketUsed: "this ticket was used already: make a new one"
    case .ticketForTicket: "a ticket makes no other ticket: leave 'ticket' out"
    case .noSignIn:
      "only a token that SignIn made can sign out: an admin revokes others with 'clusterctl access "
        + "revoke'"
    case .notRotatable: "a sign-in cannot be rotated: name the token that it was made with"
    }
  }
}

extension Refusal.JSONKind {
  fileprivate var name: String {
    switch self {
    case .object: "an object"
    case .list: "a list"
    case .string: "a string"
    case .flag: "true or false"
    case .duration: "a span such as \"60s\", or a whole number of milliseconds from 1 up,"
    case .time: "a time such as \"2027-03-01T08:00:00+01:00\""
    case .interval: "a whole number with one of s, m, h, d, w, mo and y, such as \"90m\","
    case .size: "a size from 1 byte to 1024TiB, such as 4096, \"100KiB\" or \"2GiB\","
    case .timing: "one of the keys cron, every and at"
    }
  }
}

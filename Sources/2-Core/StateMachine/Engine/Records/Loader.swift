import Definitions
public import Messages
public import Units

extension StateMachine {
  /// Rebuilds a state machine from the store. The caller passes it every record in
  /// `Keys.decisions`, in key order. The result equals the state machine that wrote the records,
  /// except for the layout of its indexes.
  public struct Loader: Sendable {
    private var machine = StateMachine()
    private var hasMeta = false

    /// - Parameter knows: the newest machine version that the loader accepts.
    public init(knows version: UInt32 = StateMachine.newestVersion) {
      machine.knownVersion = version
    }

    /// Loads one record. Throws DATA_LOSS if the record cannot be decoded, which means that neither
    /// this build nor an older one wrote it.
    public mutating func add(_ key: Bytes, _ value: Bytes) throws(Failure) {
      guard let first = key.first, let kind = Keys.Kind(rawValue: first) else {
        throw damaged(key, "has an unknown kind")
      }
      guard try load(kind, RecordReader.KeyReader(key), value) else {
        throw damaged(key, "cannot be decoded")
      }
    }

    /// Returns the loaded state machine, or a new one if the store is empty.
    public consuming func finish() throws(Failure) -> StateMachine {
      if !hasMeta && machine.jobs.count > 0 {
        throw Failure(
          .dataLoss, .internalError,
          "the store contains records, but the metadata record with its log position is missing")
      }
      machine.finishLoading()
      return machine
    }

    private func damaged(_ key: Bytes, _ what: String) -> Failure {
      Failure(
        .dataLoss, .internalError,
        "the record with key \(key.map { String($0, radix: 16) }.joined(separator: " ")) \(what)")
    }

    private mutating func load(
      _ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes
    ) throws(Failure) -> Bool {
      switch kind {
      case .meta:
        hasMeta = true
        guard machine.loadMeta(value) else { return false }
        guard machine.version <= machine.knownVersion else {
          throw Failure(
            .failedPrecondition, .versionMismatch,
            "the state has machine version \(machine.version)"
              + (machine.versionSource.isEmpty
                ? "" : " (set by release \(machine.versionSource))")
                + """
                , but this build (release \(Release.version)) only supports versions up to \
                \(machine.knownVersion)
                """)
        }
        return true
      case .clock: return machine.clock.load(value)
      case .setting:
        guard let settings = MachineSettings(value) else { return false }
        machine.settings = settings
      case .zones:
        machine.zones.bundle = value
        machine.zones.hash = Hash128(of: value)
      case .member:
        guard let node = key.number(), let member = MemberRecord(NodeID(node), value) else {
          return false
        }
        machine.members.append(member)
      case .access: return machine.access.loadSwitch(value)
      case .binding:
        guard let id = key.number(), let binding = BindingRecord(RecordID(id), value) else {
          return false
        }
        machine.access.put(binding)
      case .token:
        guard let id = key.number(), let token = TokenRecord(RecordID(id), value) else {
          return false
        }
        machine.access.put(token)
      case .maintenance: return machine.hosts.maintenance.load(key, value)
      case .silence: return machine.notificationState.silences.load(key, value)
      case .issuer: return machine.access.issuers.load(key, value)
      case .revocation: return machine.access.revocations.load(key, value)
      case .identity: return machine.access.identities.load(key, value)
      case .indexedLabel:
        guard let hash = key.number() else { return false }
        return machine.searchIndex.load(labelKey: hash, value)
      case .freeze:
        guard let id = key.number(), let freeze = FreezeState(RecordID(id), value) else {
          return false
        }
        machine.freezes.put(freeze)
      case .job: return loadJob(key, value)
      case .formerNames:
        var record = RecordReader(value)
        let renames = JobRename.read(from: &record)
        guard let id = key.number(), !record.isDamaged else { return false }
        for rename in renames { machine.jobs.directory.renamed.add(rename, of: RecordID(id)) }
      case .jobVersion: return loadVersion(key, value)
      case .jobCounts:
        guard let id = key.number(), let counts = JobCounts(value),
          let slot = machine.jobs.slot(of: RecordID(id))
        else { return false }
        machine.jobs[job: slot].counts = counts
      case .scheduleRemoval:
        guard let id = key.number(), let removal = ScheduleRemoval(RecordID(id), value) else {
          return false
        }
        machine.removals.append(removal)
      case .schedule:
        guard let id = key.number(), var schedule = ScheduleState(RecordID(id), value) else {
          return false
        }
        if let index = machine.removals.firstIndex(where: { $0.job == schedule.job }) {
          machine.removals[index].left.append(ScheduleRemoval.Item(schedule))
          return true
        }
        guard let job = machine.jobs.slot(of: schedule.job) else { return false }
        schedule.isSuspended = machine.jobs[job: job].isSuspended
        schedule.calendars = machine.calendars(of: schedule)
        machine.schedules.append(schedule)
        machine.jobs[job: job].schedules.append(schedule.id)
      case .times:
        guard let (id, time) = key.numbers() else { return false }
        let job = machine.schedules.index(of: RecordID(id)).map { machine.schedules[$0].job }
        return machine.schedules.times.load(RecordID(id), time, of: job, value)
      case .series: return machine.ledger.load(series: key, value)
      case .ledger: return machine.ledger.load(value)
      case .queue:
        guard let name = key.text(), let queue = QueueState(name: name, value) else { return false }
        machine.queues.put(queue)
      case .module:
        guard let id = key.number(), let module = ModuleState(RecordID(id), value) else {
          return false
        }
        machine.modules.modules.append(module)
      case .bundle:
        guard let hash = key.content(), let bundle = BundleState(hash, value) else { return false }
        machine.modules.bundles.append(bundle)
      case .secret: return machine.secrets.resources.load(key, value)
      case .secretKey: return machine.secrets.loadActiveKey(value)
      case .calendar: return machine.calendars.load(key, value)
      case .windowPlan: return machine.loadWindowPlan(key, value)
      case .logArchive: return machine.logArchive.load(value)
      case .restore: return machine.restore.load(value)
      case .pool: return machine.pools.load(key, value)
      case .eventType: return machine.eventTypes.load(key, value)
      case .eventSeries: return machine.eventLedger.load(key, value)
      case .consumer, .consumerProgress, .pendingEvent, .deadEvent:
        return machine.consumers.load(kind, key, value)
      case .noticeSettings, .noticeChannel, .jobWatch, .watchdog, .incident, .notificationCounts,
        .outbox,
        .notificationMessage,
        .notification:
        return machine.notificationState.load(kind, key, value)
      case .session:
        guard let id = key.number(), let session = SessionState(RecordID(id), value) else {
          return false
        }
        machine.sessions.append(session)
      case .host:
        guard let hash = key.number() else { return false }
        return machine.hosts.load(hash, value)
      case .team, .hostOwners: return machine.access.teams.load(kind, key, value)
      case .addedHost: return machine.hosts.added.load(value)
      case .bucket: return machine.gates.buckets.load(key, value, at: machine.time)
      case .flow:
        return machine.flows.load(kind, key, value)
          && machine.trackLoadedFlow(RecordID(key.number() ?? 0))
      case .departedHost, .leftOutHosts, .resultHolder, .resultStore, .flowProgress, .flowMember:
        return machine.flows.load(kind, key, value)
      case .live: return loadLive(key, value)
      case .deadLetter:
        guard let id = key.number(), let letter = DeadLetterRecord(RecordID(id), value) else {
          return false
        }
        machine.deadLetters.insert(letter)
      case .root:
        guard let id = key.number(), let created = RootTable.decode(value) else { return false }
        machine.roots[RecordID(id), default: RootTable.Root()].created = created
        machine.roots[RecordID(id)]?.isStored = true
      case .batch: return loadBatch(key, value)
      case .batchProgress:
        var record = RecordReader(value)
        guard let id = key.number(),
          let index = machine.batches.firstIndex(where: { $0.first == RecordID(id) })
        else { return false }
        machine.batches[index].forEachNext(record.count(), bytes: .max) { _, _ in }
        machine.batches[index].advanced = record.time()
        return !record.isDamaged
      case .delayedEvent: return machine.loadDelayed(value)
      case .coalescedRun: return machine.loadCoalesced(key, value)
      case .throttleWindow: return machine.throttles.load(key, value)
      case .hookCall: return machine.hookCalls.load(key, value)
      case .reports: return machine.reports.load(key, value)
      case .operation:
        guard let id = key.number(), let operation = OperationRecord(RecordID(id), value) else {
          return false
        }
        machine.operations.put(operation)
      case .idempotency:
        guard let id = key.number() else { return false }
        return KeyRecords.load(
          RecordID(id), value, into: &machine.idempotency, machine.clock.rewinds)
      case .finished, .creation, .payload, .result, .attempt, .log, .requeued, .event, .eventIndex,
        .correlation, .answer, .bundleChunk, .moduleVersion, .audit, .unmaskedAudit, .byState,
        .byLabel, .logBlock, .logQueue, .logTrash,
        .removedJob, .outcomes, .jobDay, .earlierSettings, .ledgerEntry, .ledgerNote, .flowArchive,
        .flowResult, .eventByType, .skip, .eventOffset, .jobRevision, .versionUse, .expiredVersion:
        return false
      }
      return true
    }

    private mutating func loadJob(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
      guard let id = key.number(), let stored = JobState.decode(RecordID(id), value) else {
        return false
      }
      let slot = machine.jobs.insert(stored.job)
      var version = JobVersion()
      version.job = slot
      version.number = stored.job.number
      version.definition = stored.definition
      version.queue = machine.queues.findOrCreate(stored.definition.queue)
      machine.jobs[job: slot].current = machine.jobs.insert(version)
      return true
    }

    private mutating func loadVersion(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
      guard let pair = key.numbers(), let slot = machine.jobs.slot(of: RecordID(pair.0)) else {
        return false
      }
      var record = RecordReader(value)
      guard record.byte() == 1 else { return false }
      var version = JobVersion()
      version.job = slot
      version.number = pair.1
      version.definition = JobDefinition(from: &record)
      if !record.isAtEnd { version.move(to: Placement(from: &record)) }
      version.queue = machine.queues.findOrCreate(version.definition.queue)
      _ = machine.jobs.insert(version)
      return !record.isDamaged
    }

    private mutating func loadBatch(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
      guard let id = key.number() else { return false }
      let batch = PendingBatch(RecordID(id), value) { job, queue in
        guard let queue = machine.queues.slot(named: queue) else { return nil }
        // The job may be missing: a deleted job is removed once all of its executions in the batch
        // have ended.
        return PendingBatch.Target(job: machine.jobs.slot(of: job) ?? -1, queue: queue)
      }
      guard let batch else { return false }
      machine.batches.append(batch)
      return true
    }

    private mutating func loadLive(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
      guard let id = key.number(), let stored = LiveExecution.decode(RecordID(id), value),
        let job = machine.jobs.slot(of: stored.job),
        let version = machine.jobs.version(stored.version, of: job),
        let queue = machine.queues.slot(named: stored.queue)
      else { return false }
      var live = stored.execution
      live.job = job
      live.version = version
      live.queue = queue
      let slot = machine.executions.insert(live)
      if live.dedup != .zero { machine.claim(key: live.dedup, for: live.id) }
      machine.track(slot)
      return true
    }
  }

  /// Derives the state that depends on several records. Called after all records have been loaded.
  mutating func finishLoading() {
    idempotency.finishLoading()
    if !freezes.partial.isEmpty { updateAllFrozen() }
    let loaded = batches
    batches = []
    for batch in loaded { append(batch) }
    for index in sessions.sessions.indices {
      let leases = sessions[index].leases
      sessions[index].leases = leases.sorted { token(of: $0) < token(of: $1) }
    }
    finishLoadingLimits()
    rebuildListeners()
    for slot in jobs.order where !jobs[job: slot].deletion.allowsRetries {
      insert(sweep(of: slot))
    }
    removeFinishedJobCancellations()
  }

  private func token(of execution: RecordID) -> RecordID {
    executions.slot(of: execution).map { executions[$0].token } ?? .none
  }
}

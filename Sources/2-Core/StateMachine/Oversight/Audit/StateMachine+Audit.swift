import Definitions
import Messages
import OrderedCollections
import Units

/// The audit events of one entry. Identical events are merged, so a stream of enqueues costs one
/// record per entry.
struct EntryAudit: Sendable {
  fileprivate var counts: OrderedDictionary<AuditRecord, UInt64> = [:]

  var isEmpty: Bool { counts.isEmpty }

  /// Whether `count` more events fit, while leaving a position for the event of every other command
  /// in the entry.
  func hasRoom(for count: Int) -> Bool {
    counts.count + count + CommandBatch.maxCommands <= UInt16.max
  }

  mutating func add(_ record: AuditRecord) { counts[record, default: 0] &+= record.count }
}

extension StateMachine {
  mutating func recordAudit(_ command: AuditCommand) throws(Refusal) -> CommandOutcome {
    guard entry.audit.hasRoom(for: command.records.count) else { throw .entryFull }
    for record in command.records {
      if record.method == AuditRecord.backupSent.method {
        lastBackup = time
      } else {
        entry.audit.add(record)
      }
    }
    return .success([])
  }

  /// Returns the principal's own explanation for a change.
  func auditNote(of command: Invocation) throws(Refusal) -> String {
    let note: String =
      switch command.kind {
      case .approveExecution: try (command.request() as ApproveExecutionRequest).note
      case .refuseExecution: try (command.request() as RefuseExecutionRequest).note
      case .cancelExecution: try (command.request() as CancelExecutionRequest).reason
      case .abandonExecution: try (command.request() as AbandonExecutionRequest).reason
      case .startCancel: try command.decode(StartOperationCommand.init).spec.reason
      case .requeue: try command.decode(RequeueCommand.init).options?.note ?? ""
      case .closeSession: try (command.request() as CloseSessionRequest).reason
      case .drainHost: try (command.request() as DrainHostRequest).note
      case .drainWorker: try (command.request() as DrainWorkerRequest).note
      case .disableJob: try (command.request() as DisableJobRequest).note
      case .renameJob: "new_name=\(try (command.request() as RenameJobRequest).newName)"
      case .rollbackJob: "version=\(try JobRollback(command).restored)"
      case .applyJobs: try (command.request() as ApplyJobsRequest).commit
      case .disableModule: try (command.request() as DisableModuleRequest).note
      case .pauseSchedule: try (command.request() as PauseScheduleRequest).note
      case .pauseQueue: try (command.request() as PauseQueueRequest).note
      case .pauseConsumer: try (command.request() as PauseConsumerRequest).note
      case .freeze: try (command.request() as FreezeRequest).note
      case .acknowledgeIncident: try (command.request() as AcknowledgeIncidentRequest).note
      case .createSilence: try (command.request() as CreateSilenceRequest).silence?.note ?? ""
      default: ""
      }
    return note.prefix(bytes: Bounds.text)
  }

  func writeAudit(_ output: inout ApplyOutput) {
    for (index, (var record, count)) in entry.audit.counts.enumerated() {
      if record.displayName.isEmpty {
        record.displayName = access.displayName(of: record.principal)
      }
      record.time = time
      record.count = count
      let id = RecordID(index: entry.index, position: UInt16(index))
      var pending: Bytes?
      if var details = record.details?.value, !details.revision.isEmpty {
        pending = record.encoded()
        (details.revision, details.schemas) = ([], [])
        record.details = Boxed(details)
      }
      output.insert(Keys.key(.audit, id), record.encoded())
      if let pending { output.insert(Keys.key(.unmaskedAudit, id), pending) }
    }
  }
}

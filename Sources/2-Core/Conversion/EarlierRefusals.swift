import Definitions
import Messages
import StateMachine
import Units

/// Finds the commands that an earlier release rejected, although today's rules accept them. Applying one
/// would create what its client was told does not exist, and shift the IDs of the entry's later commands.
///
/// Requests with a field that the release did not know are missing here, because its leader rejected them
/// before the log. Only release 0.1.0 logged them.
struct EarlierRefusals {
  let item: CommandBatchReader.Item
  let version: UInt32

  /// Decodes the request. Returns false if it is malformed, because apply then rejects it anyway.
  func request<Request: WireMessage>(_ type: Request.Type, _ isRejected: (Request) -> Bool) -> Bool
  {
    (try? Request(decoding: item.body)).map(isRejected) ?? false
  }

  func rejects(_ kind: CommandKind, in machine: StateMachine) -> Bool {
    rejectsDefinition(kind, in: machine) || rejectsMask(kind) || rejectsAccess(kind)
      || version < 10 && rejectsEventName(kind) || version < 9 && rejectsUpToVersion8(kind)
      || version < 3 && rejectsInFirstRelease(kind, in: machine)
  }

  private func rejectsDefinition(_ kind: CommandKind, in machine: StateMachine) -> Bool {
    switch kind {
    case .createJob: return request(CreateJobRequest.self) { $0.job.map(rejects) ?? false }
    case .applyJobs: return request(ApplyJobsRequest.self) { $0.jobs.contains(where: rejects) }
    case .updateJob, .rollbackJob:
      guard let update = try? UpdateJobRequest(decoding: item.body) else { return false }
      return machine.job(after: update).map(rejects) ?? false
    case .applyModule:
      return request(ApplyModuleRequest.self) {
        (try? JSON(parsing: $0.manifest)).map(EarlierManifest(version: version).rejects) ?? false
          || ParsedManifest($0.manifest, at: version).jobs.contains(where: rejects)
      }
    default: return false
    }
  }

  private func rejects(_ job: Job) -> Bool {
    let notify = job.notify ?? NotifyPolicy()
    if job.steps.contains(where: { $0.listOutput != nil && $0.listSource == nil }) { return true }
    guard version < 11 else { return false }
    if !job.launcher.isEmpty, job.keepBackground || job.waitForBackground { return true }
    if notify.on.contains(.noSuccess), notify.successWithin == nil { return true }
    guard version < 10 else { return false }
    if notify.on.contains(.ranTooLong), notify.longerThan == nil { return true }
    if !job.steps.isEmpty, job.target?.isSpread == true { return true }
    return job.name.hasCapital || job.steps.contains { $0.name.hasCapital || $0.job.hasCapital }
  }

  private func rejectsMask(_ kind: CommandKind) -> Bool {
    func mask<Request: WireMessage>(_ paths: (Request) -> [String], _ table: [UInt32: String])
      -> Bool
    {
      request(Request.self) { table.hasNewer(paths($0), than: version) }
    }
    return switch kind {
    case .updateJob: mask(\UpdateJobRequest.updateMask, EarlierMasks.job)
    case .updateSchedule: mask(\UpdateScheduleRequest.updateMask, EarlierMasks.schedule)
    case .updateQueue: mask(\UpdateQueueRequest.updateMask, EarlierMasks.queue)
    case .updateConsumer: mask(\UpdateConsumerRequest.updateMask, EarlierMasks.consumer)
    case .updateSecret: mask(\UpdateSecretRequest.updateMask, EarlierMasks.secret)
    case .updateNoticeChannel: mask(\UpdateNoticeChannelRequest.updateMask, EarlierMasks.channel)
    case .updateNoticeSettings:
      mask(\UpdateNoticeSettingsRequest.updateMask, EarlierMasks.notifications)
    case .updateSettings: mask(\UpdateSettingsRequest.updateMask, EarlierMasks.settings)
    default: false
    }
  }

  private func rejectsAccess(_ kind: CommandKind) -> Bool {
    switch kind {
    case .createBinding: request(CreateBindingRequest.self) { $0.binding.map(rejects) ?? false }
    case .createToken: request(CreateTokenRequest.self) { $0.binding.map(rejects) ?? false }
    default: false
    }
  }

  private func rejects(_ binding: Binding) -> Bool {
    let roles: [Access.Role: UInt32] = [
      .runner: 10, .backup: 10, .syncer: 11, .approver: 11, .reporter: 12,
    ]
    return version < roles[binding.role, default: 0]
      || version < 10 && (binding.principal.hasColon || binding.names.contains(where: \.hasColon))
      || version < 9 && binding.role == .publisher && !binding.modules.isEmpty
  }

  /// Event names had no colons.
  private func rejectsEventName(_ kind: CommandKind) -> Bool {
    func rejects(_ events: [EventDraft]?) -> Bool {
      events?.contains(where: \.name.hasColon) == true
    }
    func rejects(_ filter: EventFilter?) -> Bool {
      filter?.names.contains(where: \.hasColon) == true
    }
    return switch kind {
    case .publishEvents: request(PublishEventsRequest.self) { rejects($0.events) }
    case .complete: request(CompleteExecutionRequest.self) { rejects($0.complete?.events) }
    case .fail: request(FailExecutionRequest.self) { rejects($0.fail?.events) }
    case .createEventType:
      request(CreateEventTypeRequest.self) { $0.eventType?.name.hasColon == true }
    case .createConsumer: request(CreateConsumerRequest.self) { rejects($0.consumer?.filter) }
    case .updateConsumer: request(UpdateConsumerRequest.self) { rejects($0.consumer?.filter) }
    default: false
    }
  }

  private func rejectsUpToVersion8(_ kind: CommandKind) -> Bool {
    switch kind {
    case .complete:
      request(CompleteExecutionRequest.self) {
        ($0.complete?.enqueues ?? []).contains { followUp in
          var plain = EnqueueRequest(job: followUp.job)
          (plain.payload, plain.contentType) = (followUp.payload, followUp.contentType)
          plain.dedupKey = followUp.dedupKey
          return plain != followUp
        }
      }
    case .fail:
      request(FailExecutionRequest.self) { if case .hold? = $0.fail?.next { true } else { false } }
    case .updateSettings:
      request(UpdateSettingsRequest.self) { $0.settings?.eventRetention?.bytes ?? 0 != 0 }
    case .release: request(ReleaseRequest.self) { !$0.rerunRunning }
    default: false
    }
  }
}

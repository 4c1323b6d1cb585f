import Definitions
import Messages
import Queries
public import StateMachine
public import Units

/// Encodes what an entry answered, field by field, so that every change is noticed.
///
/// ```
/// outcomes: count u32 | outcome × count
/// outcome:  0 | answer
///         | 1 | code u8 | reason | message | violations: count u32, (field, description) ×
///             | metadata: count u32, (key, value) × | has u8, retryAfter i64 µs | has u8, hint
///         | 2 | reads: count u32, (1 | key, or 2 | lower | upper) ×
///         | 3 | as 1, without a sentence: from machine version 3 on
/// ```
/// Texts and bytes carry their length as u32. Little-endian.
public enum OutcomeRecord {
  /// A later build may answer with more fields and other wording. So only
  /// the fields count that a stored answer keeps.
  ///
  /// - Parameter version: the machine version after the entry.
  public static func hash(
    _ outcomes: [CommandOutcome], of kinds: [CommandKind], at version: UInt32
  ) -> Hash128 {
    var kept = outcomes
    for (index, kind) in zip(outcomes.indices, kinds) {
      guard case .success(let answer) = outcomes[index], let rules = answerRules(of: kind) else {
        continue
      }
      kept[index] = .success(rules.kept(answer, at: version))
    }
    return Hash128(of: encoded(kept))
  }

  /// Nil compares the whole answer. The state machine's own table is not used, so that a change
  /// there cannot hide a changed answer.
  private static func answerRules(of kind: CommandKind) -> MessageRules? {
    switch kind {
    case .createJob, .updateJob, .enableJob, .disableJob, .rollbackJob, .renameJob: Job.rules
    case .executeJob, .cancelExecution, .approveExecution, .refuseExecution, .abandonExecution,
      .runCommand:
      Execution.rules
    case .applyJobs: ApplyJobsResponse.rules
    case .createSchedule, .updateSchedule, .pauseSchedule, .resumeSchedule, .skipDueTimes:
      Schedule.rules
    case .triggerSchedule: TriggerScheduleResponse.rules
    case .enqueue: EnqueueResponse.rules
    case .enqueueBatch: EnqueueBatchResponse.rules
    case .requeue: RequeueExecutionsResponse.rules
    case .discardExecutions, .startCancel, .startDiscard, .startRequeue, .startPurge,
      .startReprioritize, .startBackfill, .startReplay, .startRequeueEvents, .startDiscardEvents,
      .cancelOperation:
      Operation.rules
    case .openSession: OpenSessionResponse.rules
    case .complete: CompleteExecutionResponse.rules
    case .fail: FailExecutionResponse.rules
    case .appendLogs: AppendLogsResponse.rules
    case .reportProgress: ReportProgressResponse.rules
    case .extendLease: ExtendLeaseResponse.rules
    case .drainWorker: Worker.rules
    case .publishEvents, .callHook: PublishEventsResponse.rules
    case .putBundleChunk: UploadBundleResponse.rules
    case .applyModule: ApplyModuleResponse.rules
    case .enableModule, .disableModule: Module.rules
    case .updateQueue, .pauseQueue, .resumeQueue: Queue.rules
    case .freeze, .unfreeze: FreezeRecord.rules
    case .updateSettings: Settings.rules
    case .release: ReleaseResponse.rules
    case .createToken, .rotateToken: CreateTokenResponse.rules
    case .signIn, .exchangeToken: Token.rules
    case .createBinding: Binding.rules
    case .enableAccess, .disableAccess: AccessStatus.rules
    case .createEventType, .updateEventType: EventType.rules
    case .createConsumer, .updateConsumer, .pauseConsumer, .resumeConsumer, .seekConsumer:
      Consumer.rules
    case .acknowledge: AcknowledgeResponse.rules
    case .reject: RejectResponse.rules
    case .createSecret, .updateSecret: Secret.rules
    case .deleteSecret: DeleteSecretResponse.rules
    case .resolveSecrets: ResolveSecretsResponse.rules
    case .resealSecrets: RotateSecretKeyResponse.rules
    case .updateNoticeSettings: NoticeSettings.rules
    case .createNoticeChannel, .updateNoticeChannel: NoticeChannel.rules
    case .discardNotices: DiscardNoticesResponse.rules
    case .createCalendar, .updateCalendar: Calendar.rules
    case .createPool, .updatePool: Pool.rules
    case .releaseHold: HoldRecord.rules
    case .createIssuer, .updateIssuer: Issuer.rules
    case .acknowledgeIncident: Incident.rules
    case .drainHost: Pause.rules
    case .createSilence: Silence.rules
    case .forgetHost: ForgetHostResponse.rules
    case .releaseDeliveries: ReleaseDeliveriesResponse.rules
    case .extendDeliveries: ExtendDeliveriesResponse.rules
    case .createTeam, .updateTeam: Team.rules
    case .assignHost: AssignHostResponse.rules
    case .reportRun: ReportRunResponse.rules
    default: nil
    }
  }

  public static func encoded(_ outcomes: [CommandOutcome]) -> Bytes {
    var bytes = Bytes()
    bytes.append(littleEndian: UInt32(outcomes.count))
    for outcome in outcomes {
      switch outcome {
      case .success(let answer):
        bytes.append(0)
        put(answer, &bytes)
      case .failure(let failure):
        bytes.append(1)
        put(failure, &bytes)
      case .refused(let refusal):
        bytes.append(3)
        put(refusal.failure(), &bytes)
      case .deferred(let deferred):
        bytes.append(2)
        bytes.append(littleEndian: UInt32(deferred.reads.count))
        for read in deferred.reads { put(read, &bytes) }
      }
    }
    return bytes
  }

  private static func put(_ value: Bytes, _ bytes: inout Bytes) {
    bytes.append(littleEndian: UInt32(value.count))
    bytes.append(contentsOf: value)
  }

  private static func put(_ text: String, _ bytes: inout Bytes) { put(Bytes(text.utf8), &bytes) }

  private static func put(_ failure: Failure, _ bytes: inout Bytes) {
    bytes.append(failure.code.rawValue)
    put(failure.reason.rawValue, &bytes)
    put(failure.message, &bytes)
    bytes.append(littleEndian: UInt32(failure.violations.count))
    for violation in failure.violations {
      put(violation.field, &bytes)
      put(violation.description, &bytes)
    }
    bytes.append(littleEndian: UInt32(failure.metadata.count))
    for item in failure.metadata {
      put(item.key, &bytes)
      put(item.value, &bytes)
    }
    bytes.append(failure.retryAfter == nil ? 0 : 1)
    bytes.append(littleEndian: (failure.retryAfter ?? .zero).microseconds)
    bytes.append(failure.hint == nil ? 0 : 1)
    put(failure.hint ?? "", &bytes)
  }

  private static func put(_ read: StoreRead, _ bytes: inout Bytes) {
    switch read {
    case .get(let key):
      bytes.append(1)
      put(key, &bytes)
    case .scan(let range, _, _, _):
      bytes.append(2)
      put(range.lower, &bytes)
      put(range.upper, &bytes)
    }
  }

  // MARK: For people

  public static func text(_ outcome: CommandOutcome) -> String {
    switch outcome {
    case .success(let answer): "answered with \(answer.count) bytes, \(Hash128(of: answer))"
    case .failure(let failure):
      "refused: \(failure.code) \(failure.reason.rawValue) \(failure.message)"
    case .refused(let refusal): "refused: \(refusal)"
    case .deferred(let deferred): "deferred: \(deferred)"
    }
  }
}

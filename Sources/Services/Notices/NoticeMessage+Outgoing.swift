internal import Messages
internal import Notices
internal import StateMachine
internal import Units

extension NoticeMessage {
  /// Reads only what the log has fixed, so that a repeat is the same message.
  init(_ outgoing: OutgoingNotices) {
    var console = outgoing.seal.consoleURL
    while console.hasSuffix("/") { console.removeLast() }
    let contents = outgoing.notices.map { notice in
      let detail = outgoing.seal.details.first {
        $0.execution == notice.execution && $0.attempt == notice.attempt
      }
      var content = NoticeContent(
        kind: notice.contentKind, job: notice.job.isEmpty ? "(other jobs)" : notice.job,
        time: notice.time ?? .epoch)
      content.execution = notice.execution
      content.host = notice.host
      content.logEnd = detail?.logEnd ?? []
      content.error = [notice.sentence, detail?.waitReason ?? "", notice.repetitions]
        .filter { !$0.isEmpty }.joined(separator: "; ")
      if !console.isEmpty { content.link = console + notice.consolePath }
      return content
    }
    self.init(id: outgoing.id, notices: contents)
  }
}

extension JobNotice {
  fileprivate var contentKind: NoticeContent.Kind {
    switch kind {
    case .recovered: .recovered
    case .ranTooLong: .ranTooLong
    case .didNotStart: .didNotStart
    case .noSuccess: .noSuccess
    case .approvalWanted: .approvalWanted
    default: .failed
    }
  }

  fileprivate var consolePath: String {
    if !execution.isEmpty { return "/executions/\(execution)" }
    return job.isEmpty ? "/jobs" : "/jobs/\(job)"
  }

  fileprivate var repetitions: String {
    count > 1 ? "\(count) times since \(Instant(seconds: firstTime?.seconds ?? 0))" : ""
  }

  fileprivate var sentence: String {
    guard !job.isEmpty else { return "too many notices waited to name each job" }
    let span = limit?.exactText ?? ""
    let reported = error.isEmpty ? "" : ": \(error)"
    switch (kind, reason) {
    case (.failed, "TIMEOUT"): return "it ran into its timeout\(reported)"
    case (.failed, "ATTEMPT_LOST"): return "its attempt was cut off and is not repeated\(reported)"
    case (.failed, "POISONED"): return "its attempts were cut off too often\(reported)"
    case (.failed, _): return error.isEmpty ? "exit code \(exitCode)" : error
    case (.ranTooLong, "LATE"): return "it had not ended by the time when it should have"
    case (.ranTooLong, _): return "it was still running after \(span)"
    case (.didNotStart, "EXPIRED"): return "it expired before it could start"
    case (.didNotStart, "MISSED"):
      return "the cluster missed a due time and does not make up for it"
    case (.didNotStart, "QUEUE_FULL"): return "a due time was skipped because its queue is full"
    case (.didNotStart, _): return "it was still waiting after \(span)"
    case (.approvalWanted, _): return "to let it run: clusterctl execution approve \(execution)"
    case (.noSuccess, _):
      let last = lastSuccessTime.map { "since \(Instant(seconds: $0.seconds))" } ?? "yet"
      return "no success \(last), and one is expected every \(span)"
    default: return ""
    }
  }
}

internal import Messages

extension Execution {
  /// Why the execution did not complete: the last attempt's error, preceded by the cluster's own
  /// reason if the error alone would not explain the end.
  var failureText: String {
    let reason =
      switch endReason {
      case "REPORT_REJECTED": "the cluster rejected the handler's report"
      case "POISONED": "too many attempts in a row were lost or ran out of memory"
      case "ATTEMPT_LOST": "the attempt was lost, and the job does not retry lost attempts"
      case "MAY_HAVE_RUN": "it may have run before the restore: requeue it if it has not"
      case "NO_REBOOT" where error.isEmpty: "the host did not come back from a reboot in time"
      case _ where error.isEmpty && (state == .failed || state == .timeout):
        endReason.lowercased().split(separator: "_").joined(separator: " ")
      default: ""
      }
    return [reason, error].filter { !$0.isEmpty }.joined(separator: ": ")
  }

  /// The sentences about the hosts that the run has left out.
  var omissions: [String] { omittedHosts.map { LogText.printable($0.inWords) } }

  /// The status text of an execution that is waiting for its host to reboot.
  var rebootText: String {
    "waiting for \(workerHost.isEmpty ? "the host" : LogText.printable(workerHost)) to reboot"
  }
}

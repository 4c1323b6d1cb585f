public import Messages

/// The checks of a job that need no cluster, for clients that write definitions.
public enum JobCheck {
  /// Why a cluster would refuse the definition itself.
  public static func problem(of job: Job) -> String? {
    do throws(Refusal) {
      _ = try JobValidation.definition(job, "job", at: StateMachine.newestVersion)
      _ = try ScheduleValidation.ofJob(job, "job")
      return nil
    } catch {
      // The full sentences are in Services, which clients do not link.
      let reason =
        switch error {
        case .badLaunch(_, .relativePath, let text): "'\(text)' is no absolute path"
        case .badLaunch(_, .userName, _): "a user's name has up to 64 letters, digits and '._-@$'"
        case .badLaunch(_, .variableName, _): "a name has 1 to 255 bytes, and no control characters"
        case .badName(_, .recipient, let name): "'\(name)' is neither a mail address nor a channel"
        case .badName(_, _, let name): "'\(name)' is no name of small letters, digits and '._-'"
        case .textTooLong(_, let bytes, let max): "it has \(bytes) bytes, and may have \(max)"
        case .tooMany(_, let count, let max): "it has \(count) items, and may have \(max)"
        case .durationOutOfRange(_, let duration, let max): "\(duration) is more than \(max)"
        default: "it is not valid (\(error.reason.rawValue))"
        }
      return error.failure(reason).message
    }
  }

  public static func isMailAddress(_ text: String) -> Bool { NotifyCheck.isAddress(text) }
}

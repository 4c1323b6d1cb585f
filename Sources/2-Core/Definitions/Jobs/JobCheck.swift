public import Messages

/// Validates a job without a cluster, for clients that generate job definitions.
public enum JobCheck {
  /// Returns the reason why any cluster would reject this definition, or nil if it is valid.
  public static func problem(of job: Job) -> String? {
    do throws(Refusal) {
      try JobValidation.check(job, "job", at: MachineVersion.newest.rawValue)
      try ScheduleValidation.check(scheduleOf: job, "job")
      return nil
    } catch {
      // The full messages are in `Services`, which clients do not link.
      let reason =
        switch error {
        case .badLaunch(_, .relativePath, let text): "'\(text)' is not an absolute path"
        case .badLaunch(_, .userName, _):
          "a user name must consist of at most 64 letters, digits and the characters '._-@$'"
        case .badLaunch(_, .variableName, _):
          "a variable name must be 1 to 255 bytes long, without '=' or control characters"
        case .badName(_, .recipient, let name):
          "'\(name)' is neither an email address nor a channel name"
        case .badName(_, .job, let name):
          "invalid name '\(name)': use letters, digits and the characters '._-', but not an ID"
        case .badName(_, _, let name):
          "invalid name '\(name)': use lowercase letters, digits and the characters '._-'"
        case .textTooLong(_, let bytes, let max):
          "too long: \(bytes) bytes, but the limit is \(max)"
        case .tooMany(_, let count, let max): "too many items: \(count), but the limit is \(max)"
        case .durationOutOfRange(_, let duration, let max):
          "the duration \(duration) must be between 0s and \(max)"
        default: "invalid value (\(error.reason.rawValue))"
        }
      return error.failure(reason).message
    }
  }

  public static func isMailAddress(_ text: String) -> Bool { NotifyCheck.isAddress(text) }
}

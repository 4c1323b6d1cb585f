internal import Messages
internal import Units

/// Formats the details that a worker has reported about an attempt.
enum AttemptText {
  static func details(_ attempt: Attempt) -> [String] {
    func size(_ bytes: UInt64) -> String? { bytes == 0 ? nil : ByteCount(bytes).description }
    // A completed attempt has no error that would show its exit code.
    let successCode =
      attempt.outcome == .completed && attempt.exitCode != 0 ? attempt.exitCode : nil
    let facts: KeyValuePairs<String, String?> = [
      "host": attempt.host.isEmpty ? nil : attempt.host,
      "reason": attempt.reason.isEmpty ? nil : attempt.reason,
      "exit code": successCode.map(String.init),
      "signal": attempt.signal == 0 ? nil : "\(attempt.signal)",
      "handler version": attempt.handlerVersion.isEmpty ? nil : attempt.handlerVersion,
      "ran": attempt.handlerDuration.map(TimeText.duration),
      "CPU": attempt.cpuTime.map(TimeText.duration),
      "peak memory": size(attempt.peakMemoryBytes), "log": size(attempt.logBytes),
      "dropped from the log": size(attempt.logDroppedBytes),
    ]
    let line = facts.compactMap { name, value in value.map { "\(name) \($0)" } }
    return (line.isEmpty ? [] : [line.joined(separator: ", ")])
      + (attempt.unenforced.isEmpty
        ? [] : ["not enforced: " + attempt.unenforced.joined(separator: "; ")])
  }
}

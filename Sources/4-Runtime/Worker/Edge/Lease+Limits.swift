package import Messages

extension Lease {
  /// Whether the job has no retry left if this attempt fails.
  package var isLastAttempt: Bool { Int(attempt) - Int(uncountedAttempts) >= Int(maxAttempts) }
  /// The maximum size of the result, in bytes.
  var resultLimit: UInt64 { maxResultBytes == 0 ? 1 << 20 : maxResultBytes }
}

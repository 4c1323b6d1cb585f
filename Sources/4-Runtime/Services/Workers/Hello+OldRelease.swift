internal import Messages
internal import Units

extension Hello {
  /// Returns the failure for one of Carillon's own workers of a release before 0.6.0, or nil for any
  /// other worker. Those workers all use the `Work` stream.
  ///
  /// Anybody can write a worker and give it any version, so the version alone proves nothing. The
  /// whole message must look as the old programs wrote it, and a doubtful worker is accepted.
  var refusalOfOldRelease: Failure? {
    guard !host.isEmpty, process != 0 else { return nil }
    let step: String
    if ttl != nil, ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"].contains(version) {
      // Only clusterd has a reason to send `ttl`, which has no effect.
      step = "upgrade clusterd on \(host.prefix(bytes: 255))"
    } else if looksLikeLibrary, ["0.3.0", "0.4.0", "0.5.0"].contains(version) {
      step = "upgrade the Carillon library that its program uses"
    } else {
      return nil
    }
    // With INVALID_ARGUMENT, an old worker would drop the reports that it has not delivered yet.
    return Failure(
      .failedPrecondition, .versionMismatch,
      """
      the worker '\(name.prefix(bytes: 255))' runs release \(version), but release \
      \(Release.version) only works with workers of 0.6.0 or later: \(step), and restart the worker
      """)
  }

  /// Whether the worker has the default name and label of the libraries for Python and Node.js, which
  /// declared their capabilities only after `Welcome`.
  private var looksLikeLibrary: Bool {
    name == "\(host)-\(process)" && labels.contains { $0.key == "host" } && !anyHandler
      && capabilities == nil
  }
}

public import Units

/// Detects that certificate files were replaced. Call it every few seconds, from one thread at a
/// time.
///
/// A change only counts once two consecutive polls have seen the same files and the files pass
/// every check, so partly copied files never take effect.
public struct CertificateReloader: Sendable {
  public enum Outcome: Sendable {
    case unchanged
    /// The set to use from now on. The first set that is read is reported too, because the files
    /// may have changed since the caller read them. Compare it with the set in use.
    case replaced(CertificateSet)
    /// The files are invalid, so keep the set in use. Each reason is reported once. The files are
    /// read again until they are valid, and are then reported as replaced.
    case refused(CertificateProblem)
  }

  private let files: CertificateFiles
  private let node: String?
  /// The stamp of the files at the last poll.
  private var seen: [UInt64] = []
  /// The stamp of the files when `current` was read.
  private var read: [UInt64] = []
  private var current: CertificateSet?
  /// Why the files are not in use.
  private var problem: CertificateProblem?

  /// - Parameter node: as for `CertificateSet`.
  public init(_ files: CertificateFiles, node: String?) {
    self.files = files
    self.node = node
  }

  /// Checks the files, and reads them if they have changed. This method blocks.
  public mutating func poll(at now: Instant) -> Outcome {
    let stamp = files.stamp()
    let isSettled = stamp == seen
    seen = stamp
    // Rejected files are read on every poll, because correcting the clock or a permission does not
    // change their stamp.
    guard isSettled, stamp != read || problem != nil else { return .unchanged }
    let result: Result<CertificateSet, CertificateProblem>
    do throws(CertificateProblem) {
      result = try .success(CertificateSet(reading: files, at: now, node: node))
    } catch {
      result = .failure(error)
    }
    // Files that changed while they were read may not belong together.
    guard files.stamp() == stamp else { return .unchanged }
    switch result {
    case .success(let set):
      let isKnown = set == current && problem == nil
      read = stamp
      current = set
      problem = nil
      return isKnown ? .unchanged : .replaced(set)
    case .failure(let reason):
      guard reason != problem else { return .unchanged }
      problem = reason
      return .refused(reason)
    }
  }
}

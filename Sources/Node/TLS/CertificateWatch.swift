import Certificates
import Files
import GRPC
import Units

/// A node's certificates, and the files that they come from. Reading them may block.
struct CertificateWatch: Sendable {
  enum Change: Sendable {
    case replaced
    /// The files have changed, and cannot be used.
    case refused(CertificateProblem)
  }

  /// Shared by the server, the links to other nodes and the node's own worker.
  let credentials: TLSCredentials
  /// Why the files as they are now are not used.
  private(set) var problem: CertificateProblem?
  /// Changed files that are right by themselves. Whether they are used depends on what the other
  /// members show: see `decide`.
  private(set) var candidate: CertificateSet?
  /// Whether everybody on this machine can read the key.
  private(set) var isKeyExposed = false
  private let files: CertificateFiles
  private var reloader: CertificateReloader

  /// Reads the files that `options` name; nil if they name none.
  init?(_ options: NodeOptions) throws(NodeEnd) {
    guard let tls = options.tls else { return nil }
    files = tls.files
    // Made before the files are read, so that a change in between is noticed.
    reloader = CertificateReloader(tls.files, node: options.name)
    do throws(CertificateProblem) {
      let set = try CertificateSet(reading: tls.files, at: Clock.now, node: options.name)
      credentials = try TLSCredentials(set, minimum: tls.minimum)
    } catch {
      throw NodeEnd(.configuration, error.description)
    }
    checkKey()
  }

  private mutating func checkKey() {
    isKeyExposed = files.key.map { Files.isReadableByOthers($0) } ?? false
  }

  /// Puts changed files into force for new connections, or makes them the candidate. Returns what is
  /// worth a line in the log.
  mutating func poll(at now: Instant) -> Change? {
    checkKey()
    switch reloader.poll(at: now) {
    case .unchanged: return nil
    case .refused(let why):
      candidate = nil
      return refuse(why)
    case .replaced(let set):
      candidate = nil
      guard set != credentials.current else {
        // The same files again: as at the first look, or after a mistake was taken back.
        problem = nil
        return nil
      }
      guard CertificateChange(old: credentials.current, new: set).keepsAuthorities else {
        candidate = set
        return nil
      }
      return use(set)
    }
  }

  /// Puts the candidate into force, unless it would part this node from `others`. It then stays the
  /// candidate, because their certificates may be about to change too.
  mutating func decide(_ others: [CertificateChange.Shown]) -> Change? {
    guard let set = candidate else { return nil }
    let change = CertificateChange(old: credentials.current, new: set)
    if let why = change.problem(with: others, files) { return refuse(why) }
    candidate = nil
    return use(set)
  }

  private mutating func use(_ set: CertificateSet) -> Change? {
    do throws(CertificateProblem) {
      try credentials.replace(with: set)
    } catch {
      return refuse(error)
    }
    problem = nil
    return .replaced
  }

  private mutating func refuse(_ why: CertificateProblem) -> Change? {
    guard why != problem else { return nil }
    problem = why
    return .refused(why)
  }
}

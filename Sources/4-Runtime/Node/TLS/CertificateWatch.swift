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
  /// The reason why the current files are not in use.
  private(set) var problem: CertificateProblem?
  /// Changed files that are valid in themselves. Whether they are used depends on the certificates
  /// that the other members present (see `decide`).
  private(set) var candidate: CertificateSet?
  /// Whether every user on this host can read the private key.
  private(set) var isKeyExposed = false
  /// Set while the cluster's own CA issues this node's certificate. An import sets it while the node
  /// runs.
  private(set) var ownHosts: [String]?
  /// That CA, once the node has its key.
  private(set) var authority: OwnAuthority?
  private var authorityText: Bytes?
  private(set) var files: CertificateFiles
  private var reloader: CertificateReloader
  private let options: NodeOptions

  /// Reads the files named in `options`. Returns nil if TLS is not configured.
  init?(_ options: NodeOptions) throws(NodeEnd) {
    guard let tls = options.tls else { return nil }
    (files, ownHosts, self.options) = (tls.files, tls.ownHosts, options)
    // Created before the files are read, so that a change in between is detected.
    reloader = CertificateReloader(tls.files, node: options.name)
    do throws(CertificateProblem) {
      if let hosts = tls.ownHosts {
        try options.machineDirectory?.renew(node: options.name, hosts: hosts, at: Clock.now)
        authority = try options.machineDirectory?.authority()
      }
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

  /// Starts using changed files for new connections, or makes them the candidate. Returns a change
  /// if there is one to log.
  mutating func poll(at now: Instant) -> Change? {
    checkKey()
    let stamp = files.stamp()
    do { try renew(at: now) } catch { return refuse(error) }
    // The node's own files are complete, so they need not wait for the next poll.
    if files.stamp() != stamp { _ = reloader.poll(at: now) }
    switch reloader.poll(at: now) {
    case .unchanged: return nil
    case .refused(let why):
      candidate = nil
      return refuse(why)
    case .replaced(let set):
      candidate = nil
      guard set != credentials.current else {
        // The files match those in use, as on the first poll or after a mistake was reverted.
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

  /// Signs a new certificate if the present one is due, or if the node has received another CA.
  private mutating func renew(at now: Instant) throws(CertificateProblem) {
    guard let directory = options.machineDirectory, let own = credentials.current.own,
      let text = try directory.read(.authorityKey),
      text != authorityText || ownHosts != nil && MachineDirectory.isDue(own, at: now)
    else { return }
    if ownHosts == nil, directory.continues(credentials.current.authorities) {
      try directory.adoptKey(of: credentials.current)
      (ownHosts, files) = ([], directory.nodeFiles)
      reloader = CertificateReloader(files, node: options.name)
    }
    if let ownHosts {
      try directory.renew(node: options.name, hosts: ownHosts, at: now)
      authority = try directory.authority()
    }
    authorityText = text
  }

  /// Starts using the candidate, unless that would isolate this node from `others`. In that case it
  /// remains the candidate, because their certificates may be about to change too.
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

import Files
public import GRPC
import Glibc
import Journal
import Messages
import NIOCore
import Raft
import StateMachine
import Storage
import Units

/// Finds problems that would prevent a node from starting, and reports them with the same messages
/// as a real start. It changes nothing and is safe to use while the node runs. All methods may
/// block.
public struct StartCheck: Sendable {
  private let options: NodeOptions
  private var path: String { options.dataDirectory }

  public init(_ options: NodeOptions) { self.options = options }

  /// The cluster's own certificates are skipped, because a start makes or renews them.
  public func checkCertificates() throws(NodeEnd) {
    if options.tls?.ownHosts == nil { _ = try CertificateWatch(options) }
  }

  /// Whether no node has used the data directory yet.
  public var isEmpty: Bool { !DataDirectory.containsNode(path) && !Files.exists(path + "/log") }

  public var isMember: Bool { DataDirectory.savedMembership(path: path) != nil && !isRemoved }

  /// The number of members that the node knew when it last ran, or nil if it has not run yet.
  public var memberCount: Int? {
    DataDirectory.savedMembership(path: path).flatMap { Configuration(decoding: $0.configuration) }?
      .members.count
  }

  /// Whether the node was removed from its cluster, and knows it.
  public var isRemoved: Bool { (try? DataDirectory.removalReason(path: path)) != nil }

  /// Returns a warning if files belong to another user but the node can still work.
  ///
  /// - Parameter isLenient: throws only for problems that are certain to prevent a start.
  public func checkOwner(isLenient: Bool = false) throws(NodeEnd) -> String? {
    switch DirectoryOwnership(of: path) {
    case .fine: return nil
    case .doubtful(let sentence): return sentence
    case .unusable(let sentence, let isCertain):
      if isLenient, !isCertain { return sentence }
      throw NodeEnd(.io, sentence)
    }
  }

  /// Checks that this release can read the data, and that the node has a cluster to found or join.
  public func checkData() throws(NodeEnd) {
    if !options.founds && options.join.isEmpty && isEmpty { throw .nothingToJoin(path) }
    let removal: String?
    do {
      removal = try DataDirectory.removalReason(path: path)
      try DataDirectory.checkFormat(of: path)
    } catch { throw NodeEnd(error) }
    if let removal { throw NodeEnd(removalReason: removal) }
    guard let meta = DataDirectory.flushedValue(of: Keys.meta, in: path) else { return }
    var loader = StateMachine.Loader(knows: options.machineVersion)
    do {
      try loader.add(Keys.meta, meta)
    } catch { throw OpenState.unsupported(error.message, path + "/state") }
  }

  /// Compares the address that the node would advertise with the one that its cluster has recorded.
  public var move: MovedMember? {
    let (host, port) = (options.listen.host, options.listen.port)
    let bound = (try? SocketAddress.makeAddressResolvingHost(host, port: port))?.ipAddress
    let address = options.advertise ?? Address(host: bound ?? host, port: port)
    guard address.port != 0, let saved = DataDirectory.savedMembership(path: path),
      let own = Configuration(decoding: saved.configuration)?.member(saved.node)
    else { return nil }
    return MovedMember(options.name, at: address, recorded: own.address)
  }

  /// The error that a start would fail with because another process has locked the directory, or
  /// nil if it is not locked.
  public var holder: NodeEnd? { DataDirectory.lockConflict(in: path).map { NodeEnd($0) } }

  /// Returns the reason why a node cannot listen on the address, or nil if it can. The test socket
  /// is bound but does not listen, so it does not prevent a node from starting. An obstacle is not
  /// certain if stopping the node may free the port, or if a systemd unit may grant the privilege.
  public static func obstacle(at address: Address) -> (why: String, isCertain: Bool)? {
    guard
      let resolved = try? SocketAddress.makeAddressResolvingHost(address.host, port: address.port)
    else { return ("the host name cannot be resolved", true) }
    let number = unsafe resolved.withSockAddr { pointer, size -> Int32 in
      let family = Int32(unsafe pointer.pointee.sa_family)
      let descriptor = socket(family, Int32(SOCK_STREAM.rawValue), 0)
      guard descriptor >= 0 else { return errno }
      defer { close(descriptor) }
      var on: Int32 = 1
      _ = unsafe setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, 4)
      return unsafe bind(descriptor, pointer, socklen_t(size)) == 0 ? 0 : errno
    }
    return switch number {
    case 0: nil
    case EADDRINUSE: ("the port is already in use", false)
    case EACCES: ("the port requires additional privileges", false)
    case EADDRNOTAVAIL: ("the address does not belong to this host", true)
    default: (IOError(errnoCode: number, reason: "bind").description, false)
    }
  }
}

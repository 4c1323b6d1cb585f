import Files
public import GRPC
import Glibc
import Messages
import NIOCore
import StateMachine
import Storage
import Units

/// Finds what would keep a node from starting, with the sentences of a start. It changes nothing, and
/// works beside a running node. Everything here may block.
public struct StartCheck: Sendable {
  private let options: NodeOptions
  private var path: String { options.dataDirectory }

  public init(_ options: NodeOptions) { self.options = options }

  public func checkCertificates() throws(NodeEnd) { _ = try CertificateWatch(options) }

  /// Returns a warning if files belong to another user and the node can work all the same.
  ///
  /// - Parameter isLenient: refuses only what no start has ever got past.
  public func checkOwner(isLenient: Bool = false) throws(NodeEnd) -> String? {
    switch DirectoryOwnership(of: path) {
    case .fine: return nil
    case .doubtful(let sentence): return sentence
    case .unusable(let sentence, let isCertain):
      if isLenient, !isCertain { return sentence }
      throw NodeEnd(.io, sentence)
    }
  }

  /// Checks that this release can read the data, and that the node has a cluster to go to.
  public func checkData() throws(NodeEnd) {
    let isEmpty = !DataDirectory.containsNode(path) && !Files.exists(path + "/log")
    if !options.founds && options.join.isEmpty && isEmpty { throw .nothingToJoin(path) }
    let removal: String?
    do {
      removal = try DataDirectory.removalReason(path: path)
      try DataDirectory.checkFormat(of: path)
    } catch { throw NodeEnd(error) }
    if let removal {
      if options.rejoins { return }
      throw NodeEnd(removalReason: removal)
    }
    guard let meta = DataDirectory.flushedValue(of: Keys.meta, in: path) else { return }
    var loader = StateMachine.Loader(knows: options.machineVersion)
    do {
      try loader.add(Keys.meta, meta)
    } catch { throw OpenState.unsupported(error.message, path + "/state") }
  }

  /// How a start would end because another process holds the directory; nil if none does.
  public var holder: NodeEnd? { DataDirectory.lockConflict(in: path).map { NodeEnd($0) } }

  /// Why nobody can listen at the address; nil if a node can. The socket is bound and does not listen,
  /// so it keeps no node from starting. An obstacle is not certain if a stop may free the port, or a
  /// unit may grant it.
  public static func obstacle(at address: Address) -> (why: String, isCertain: Bool)? {
    guard
      let resolved = try? SocketAddress.makeAddressResolvingHost(address.host, port: address.port)
    else { return ("the host is unknown", true) }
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
    case EADDRINUSE: ("the port is in use", false)
    case EACCES: ("the port needs privileges", false)
    case EADDRNOTAVAIL: ("the address is not of this machine", true)
    default: (IOError(errnoCode: number, reason: "bind").description, false)
    }
  }
}

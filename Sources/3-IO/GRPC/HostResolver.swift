internal import Dispatch
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// Resolves each host name on its own thread. Concurrent requests for the same address share one
/// lookup.
///
/// NIO's resolver handles one name at a time, so a name server that does not respond for one peer
/// would block a node's connections to all others.
final class HostLookups: Sendable {
  struct Unknown: Error, CustomStringConvertible {
    let description: String
  }

  static let shared = HostLookups(HostLookups.askSystem)

  private let lookUp: @Sendable (Address) throws -> [SocketAddress]
  private let waiting = Mutex<[Address: [EventLoopPromise<[SocketAddress]>]]>([:])

  init(_ lookUp: @escaping @Sendable (Address) throws -> [SocketAddress]) { self.lookUp = lookUp }

  func addresses(of address: Address, on loop: any EventLoop) -> EventLoopFuture<[SocketAddress]> {
    let promise = loop.makePromise(of: [SocketAddress].self)
    let isFirst = waiting.withLock {
      $0[address, default: []].append(promise)
      return $0[address]?.count == 1
    }
    if isFirst {
      DispatchQueue(label: "look-up").async { [self] in
        let result = Result { try lookUp(address) }
        let all = waiting.withLock { $0.removeValue(forKey: address) }
        for promise in all ?? [] { promise.completeWith(result) }
      }
    }
    return promise.futureResult
  }

  private static func askSystem(_ address: Address) throws -> [SocketAddress] {
    var hints = unsafe addrinfo()
    unsafe hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
    var first: UnsafeMutablePointer<addrinfo>?
    let error = unsafe getaddrinfo(address.host, String(address.port), &hints, &first)
    guard error == 0 else {
      let reason = unsafe String(cString: gai_strerror(error)).lowercased()
      throw Unknown(description: "cannot resolve \(address.host): \(reason)")
    }
    defer { unsafe freeaddrinfo(first) }
    var found: [SocketAddress] = []
    var next = unsafe first
    // The family says which structure `ai_addr` points to.
    while let entry = unsafe next?.pointee, let raw = unsafe UnsafeRawPointer(entry.ai_addr) {
      if unsafe entry.ai_family == AF_INET {
        found.append(SocketAddress(unsafe raw.load(as: sockaddr_in.self), host: address.host))
      } else if unsafe entry.ai_family == AF_INET6 {
        found.append(SocketAddress(unsafe raw.load(as: sockaddr_in6.self), host: address.host))
      }
      unsafe next = entry.ai_next
    }
    return found
  }
}

/// Resolves the host for one connection attempt. NIO queries IPv4 and IPv6 separately, but one
/// lookup provides both.
final class HostResolver: Resolver, Sendable {
  private let found: EventLoopFuture<[SocketAddress]>

  init(_ address: Address, on loop: any EventLoop) {
    found = HostLookups.shared.addresses(of: address, on: loop)
  }

  func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
    found.map { $0.filter { $0.protocol == .inet } }
  }

  func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
    found.map { $0.filter { $0.protocol == .inet6 } }
  }

  /// `getaddrinfo` cannot be interrupted.
  func cancelQueries() {}
}

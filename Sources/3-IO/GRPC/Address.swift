/// A server's address: a host name or IP address, and a port.
public struct Address: Hashable, Sendable, CustomStringConvertible {
  public var host: String
  /// 0 asks the system for a free port when listening.
  public var port: Int

  public init(host: String, port: Int) {
    self.host = host
    self.port = port
  }

  /// Parses `host:port` or `[v6]:port`. Returns nil for anything else.
  public init?(_ text: String) {
    guard let colon = text.lastIndex(of: ":"), let port = Int(text[text.index(after: colon)...]),
      (0...65_535).contains(port)
    else { return nil }
    var host = text[..<colon]
    if host.hasPrefix("[") && host.hasSuffix("]") {
      host = host.dropFirst().dropLast()
    } else if host.contains(":") {
      return nil
    }
    if host.isEmpty { return nil }
    self.init(host: String(host), port: port)
  }

  /// Whether traffic to this address stays on this host. A name such as `127.example.org` does not
  /// count.
  public var isLoopback: Bool {
    let plain = host.hasPrefix("::ffff:") ? host.dropFirst(7) : host[...]
    return host == "localhost" || host == "::1"
      || plain.hasPrefix("127.") && plain.split(separator: ".").allSatisfy { UInt8($0) != nil }
  }

  public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

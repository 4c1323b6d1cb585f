import GRPC
import Gateway
import Node

/// The settings of a node's HTTP listener, which serves the console and the REST API.
struct ConsoleSettings {
  static let keys = [
    "console", "consoleCertificate", "consoleKey", "consoleTlsMinimum", "consoleHosts",
    "consolePath",
  ]
  /// The offset of the default port from the node's API port.
  static let portOffset = 80

  /// The address to listen on, or nil for the default.
  var address: Address?
  /// The certificate and key to use instead of the node's.
  var files: (certificate: String, key: String)?
  var minimum: TLSMinimum
  /// The node's host names, starting with the one that browsers are most likely to know.
  var hosts: [String]
  var base: BasePath
  var limits = GatewayLimits()

  /// Returns nil if the console is disabled.
  init?(_ reader: SettingReader, node: NodeOptions) throws(UsageFailure) {
    if let isOn = try? reader.bool("console") {
      guard isOn else { return nil }
    } else {
      switch try reader.string("console") {
      case nil, "", "false": return nil
      case "true": break
      default: address = try reader.address("console")
      }
    }
    files = try ConsoleSettings.readFiles(reader, data: node.dataDirectory)
    let own = try NodeSettings.readMinimum("consoleTlsMinimum", reader)
    let general = try NodeSettings.readMinimum("tls.minimum", reader)
    minimum = own ?? general ?? .v13
    hosts =
      try reader.strings("consoleHosts")
      + [node.advertise?.host, node.listen.host].compactMap { $0 }
    let path = try reader.string("consolePath") ?? ""
    guard let base = BasePath(path) else {
      throw reader.invalid(
        "consolePath", "invalid path '\(path.prefix(140))': use \(BasePath.rule)")
    }
    self.base = base
    if let address, !address.isLoopback, files == nil, node.tls == nil {
      throw reader.invalid(
        "console",
        """
        \(address) is not a loopback address, so TLS is required: give the node certificates \
        with --tls-directory, or use --console-certificate and --console-key
        """)
    }
    if own != nil, files == nil, address?.isLoopback ?? true {
      throw reader.invalid(
        "consoleTlsMinimum",
        """
        this setting has no effect, because the console uses plain HTTP on a loopback address: \
        remove it, or set consoleCertificate
        """)
    }
    if address == nil { _ = try ConsoleSettings.defaultAddress(beside: node.listen) }
  }

  /// Returns the host name at which browsers reach a console that listens on `address`. The result
  /// is a wildcard address only if the node has no other name.
  func host(for address: Address) -> String {
    ([address.host] + hosts).first { !["0.0.0.0", "::", ""].contains($0) } ?? address.host
  }

  static func defaultAddress(beside api: Address) throws(UsageFailure) -> Address {
    guard api.port + portOffset <= 65_535 else {
      throw UsageFailure(
        .configuration,
        """
        the default console port (\(api.port) + \(portOffset)) is out of range: specify an \
        address with --console HOST:PORT
        """)
    }
    let isNumeric = api.isLoopback && api.host != "localhost"
    return Address(host: isNumeric ? api.host : "127.0.0.1", port: api.port + portOffset)
  }

  private static func readFiles(
    _ reader: SettingReader, data: String
  ) throws(UsageFailure) -> (certificate: String, key: String)? {
    let certificate = try NodeSettings.readPath("consoleCertificate", reader)
    let key = try NodeSettings.readPath("consoleKey", reader)
    switch (certificate, key) {
    case (nil, nil): return nil
    case (_?, nil): throw reader.invalid("consoleCertificate", "consoleKey must also be set")
    case (nil, _?): throw reader.invalid("consoleKey", "consoleCertificate must also be set")
    case (let certificate?, let key?):
      try NodeSettings.checkIsApart(key, data: data)
      return (certificate, key)
    }
  }

  /// Reserves the gateway's share of the process's connections, and returns the number that remain.
  mutating func share(of connections: Int) -> Int {
    limits.connections = min(limits.connections, connections / 2)
    // Limit streams so that connections remain for ordinary requests.
    limits.streams = min(limits.streams, limits.connections * 3 / 4)
    return connections - limits.connections
  }
}

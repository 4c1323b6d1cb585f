import Configuration
import GRPC
import Gateway
import Node

/// Where and how a node serves HTTP.
struct ConsoleSettings {
  static let keys = [
    "console", "consoleCertificate", "consoleKey", "consoleTlsMinimum", "consoleHosts",
    "consolePath",
  ]
  /// The default port is this much above the API's.
  static let portOffset = 80

  /// Nil for the default.
  var address: Address?
  /// A certificate other than the node's.
  var files: (certificate: String, key: String)?
  var minimum: TLSMinimum
  /// Names of the node, the one that browsers most likely know first.
  var hosts: [String]
  var base: BasePath
  var limits = GatewayLimits()

  /// Returns nil if the node serves no HTTP.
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
      throw reader.invalid("consolePath", "'\(path.prefix(140))' is not \(BasePath.rule)")
    }
    self.base = base
    if let address, !address.isLoopback, files == nil, node.tls == nil {
      throw reader.invalid(
        "console",
        "\(address) is not a loopback address, where HTTP needs TLS: give the node certificates with "
          + "--tls-directory, or name one with --console-certificate and --console-key")
    }
    if own != nil, files == nil, address?.isLoopback ?? true {
      throw reader.invalid(
        "consoleTlsMinimum",
        "on loopback the console speaks plain text: name a certificate with consoleCertificate")
    }
    if address == nil { _ = try ConsoleSettings.defaultAddress(beside: node.listen) }
  }

  /// The host under which browsers find a console that listens at `address`. It is a wildcard only if
  /// the node has no other name.
  func host(for address: Address) -> String {
    ([address.host] + hosts).first { !["0.0.0.0", "::", ""].contains($0) } ?? address.host
  }

  static func defaultAddress(beside api: Address) throws(UsageFailure) -> Address {
    guard api.port + portOffset <= 65_535 else {
      throw UsageFailure(
        .configuration,
        "there is no port \(api.port) + \(portOffset): name an address with --console HOST:PORT")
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
    case (_?, nil): throw reader.invalid("consoleCertificate", "it needs consoleKey too")
    case (nil, _?): throw reader.invalid("consoleKey", "it needs consoleCertificate too")
    case (let certificate?, let key?):
      try NodeSettings.checkIsApart(key, data: data)
      return (certificate, key)
    }
  }

  /// Takes the gateway's share of the connections that the process may have, and returns the rest.
  mutating func share(of connections: Int) -> Int {
    limits.connections = min(limits.connections, connections / 2)
    // Streams must leave room for requests.
    limits.streams = min(limits.streams, limits.connections * 3 / 4)
    return connections - limits.connections
  }
}

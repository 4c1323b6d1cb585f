import CoreMetrics
import GRPC
import Node
import Sandbox
import Telemetry
import Units

/// The settings of the listener for metrics and health probes.
struct MetricsSettings {
  static let keys = ["metrics", "metricsTokenFile"]
  /// The offset of the default port from the node's API port.
  static let portOffset = 90

  /// The address to listen on, or nil for the default.
  private var address: Address?
  private(set) var tokenFile: String?
  private(set) var tokens: [ContentHash] = []
  let registry = MetricsRegistry.forNode()

  /// Returns nil if metrics are disabled.
  init?(_ reader: SettingReader, node: NodeOptions) throws(UsageFailure) {
    if let isOn = try? reader.bool("metrics") {
      guard isOn else { return nil }
    } else {
      switch try reader.string("metrics") {
      case nil, "", "false": return nil
      case "true": break
      default: address = try reader.address("metrics")
      }
    }
    _ = try address(beside: node.listen)
    try readTokens(reader)
  }

  /// Reads one token per line. Allowing several lets an operator rotate a token without downtime.
  private mutating func readTokens(_ reader: SettingReader) throws(UsageFailure) {
    let key = "metricsTokenFile"
    guard let path = try reader.string(key), !path.isEmpty else { return }
    guard let bytes = HostFiles.contents(path, limit: 4_097) else {
      throw reader.invalid(key, "cannot read '\(path)'")
    }
    let lines = bytes.split { $0 == 0x0A || $0 == 0x0D }
    guard bytes.count <= 4_096, !lines.isEmpty,
      lines.allSatisfy({ $0.count >= 16 && $0.allSatisfy { byte in byte > 0x20 && byte < 0x7F } })
    else {
      throw reader.invalid(
        key,
        """
        '\(path)' must contain one token per line, each with at least 16 ASCII characters and \
        no spaces, and must not be larger than 4 KiB
        """)
    }
    tokenFile = HostFiles.resolved(path)
    tokens = lines.map { ContentHash(of: Bytes($0)) }
  }

  func attach(to options: inout NodeOptions) { options.metrics = registry }

  /// Returns the address to listen on, given that the node listens on `api`.
  func address(beside api: Address) throws(UsageFailure) -> Address {
    if let address { return address }
    let offset = MetricsSettings.portOffset
    guard api.port + offset <= 65_535 else {
      throw UsageFailure(
        .configuration,
        """
        the default metrics port (\(api.port) + \(offset)) is out of range: specify an address \
        with --metrics HOST:PORT
        """)
    }
    let isNumeric = api.isLoopback && api.host != "localhost"
    return Address(host: isNumeric ? api.host : "127.0.0.1", port: api.port + offset)
  }
}

import Configuration
import CoreMetrics
import GRPC
import Node
import Telemetry

/// Where a node serves its metrics and probes.
struct MetricsSettings {
  static let keys = ["metrics"]
  /// The default port is this much above the API's.
  static let portOffset = 90

  /// Nil for the default.
  private var address: Address?
  let registry = MetricsRegistry.forNode()

  /// Returns nil if the node has no metrics.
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
  }

  func attach(to options: inout NodeOptions) { options.metrics = registry }

  /// Where to listen, if the node listens at `api`.
  func address(beside api: Address) throws(UsageFailure) -> Address {
    if let address { return address }
    let offset = MetricsSettings.portOffset
    guard api.port + offset <= 65_535 else {
      throw UsageFailure(
        .configuration,
        "there is no port \(api.port) + \(offset): name an address with --metrics HOST:PORT")
    }
    let isNumeric = api.isLoopback && api.host != "localhost"
    return Address(host: isNumeric ? api.host : "127.0.0.1", port: api.port + offset)
  }
}

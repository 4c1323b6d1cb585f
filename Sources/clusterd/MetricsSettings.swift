import ArgumentParser
import Configuration
import Logging
import Node

struct MetricsFlags: ParsableArguments {
  var values: [(AbsoluteConfigKey, String?)] { [] }
}

struct MetricsSettings {
  static let keys: [String] = []
  init?(_ reader: SettingReader, node: NodeOptions) throws(UsageFailure) { nil }
  func attach(to options: inout NodeOptions) {}
}

struct RunningMetrics {
  static func start(
    _ settings: MetricsSettings?, of node: RunningNode, logger: Logger
  ) async throws -> RunningMetrics? { nil }
  func stop() async {}
}

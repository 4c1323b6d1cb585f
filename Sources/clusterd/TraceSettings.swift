import ArgumentParser
import Configuration
import Logging
import Node
import Worker

struct TraceFlags: ParsableArguments {
  var values: [(AbsoluteConfigKey, String?)] { [] }
}

struct TraceSettings {
  static let keys: [String] = []
  init?(_ reader: SettingReader) throws(UsageFailure) { nil }
  init?(_ flags: TraceFlags) throws(UsageFailure) { nil }
}

struct RunningTraces {
  init(_ settings: TraceSettings?, instance: String, logger: Logger) {}
  func attach(to options: inout NodeOptions) {}
  func attach(to options: inout WorkerOptions) {}
  func stop() async {}
}

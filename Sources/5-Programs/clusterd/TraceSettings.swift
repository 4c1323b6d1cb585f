import Sandbox
import TraceExport
import Units

/// The destination and the sampling ratio of traces. Reading the settings opens the files that they
/// name, but makes no connection.
struct TraceSettings {
  static let keys = [
    "traces.endpoint", "traces.sample", "traces.service", "traces.authority", "traces.headers",
  ]

  let collector: Collector
  let ratio: Double
  let service: String
  /// The file with the collector's credentials, which jobs must not read.
  let headersFile: String?

  /// Reads a node's settings. Returns nil if tracing is disabled.
  init?(_ reader: SettingReader) throws(UsageFailure) { try self.init(reader, service: "carillon") }

  /// Reads a worker's settings from flags and the environment. Returns nil if tracing is disabled.
  init?(_ flags: TraceFlags) throws(UsageFailure) {
    try self.init(SettingReader(flags: flags.values), service: "carillon-worker")
  }

  private init?(_ reader: SettingReader, service fallback: String) throws(UsageFailure) {
    let ratio = try TraceSettings.readRatio(reader)
    let service = try reader.string("traces.service") ?? fallback
    guard (1...128).contains(service.utf8.count) else {
      throw reader.invalid("traces.service", "the name must be 1 to 128 bytes long")
    }
    guard let url = try reader.string("traces.endpoint"), !url.isEmpty else { return nil }
    let authority = try TraceSettings.readFile("traces.authority", reader)
    let headers = try TraceSettings.readFile("traces.headers", reader)
    var key = "traces.endpoint"
    do throws(Collector.Problem) {
      var collector = try Collector(url: url)
      key = "traces.authority"
      if let authority { try collector.trust(authority) }
      key = "traces.headers"
      if let headers { try collector.addHeaders(headers) }
      self.collector = collector
    } catch {
      throw reader.invalid(key, error.description)
    }
    headersFile =
      try headers == nil ? nil : reader.string("traces.headers").flatMap(HostFiles.resolved)
    self.ratio = ratio
    self.service = service
  }

  /// Reads the ratio, which is a string in a flag or variable, and an integer or a double in the
  /// file.
  private static func readRatio(_ reader: SettingReader) throws(UsageFailure) -> Double {
    let ratio: Double? =
      switch reader["traces.sample"] {
      case nil: 1
      case .text(let text)?: Double(text)
      case .decimal(let number)?: number
      case .integer(let whole)?: Double(whole)
      case .bool?, .list?: nil
      }
    guard let ratio, (0...1).contains(ratio) else {
      throw reader.invalid("traces.sample", "expected a number from 0 to 1, such as 0.01")
    }
    return ratio
  }

  private static func readFile(_ key: String, _ reader: SettingReader) throws(UsageFailure)
    -> Bytes?
  {
    guard let path = try reader.string(key), !path.isEmpty else { return nil }
    let maximum = 1 << 20
    // Do not quote the path in the error, because it may be a secret header given by mistake.
    guard HostFiles.isFile(path), let bytes = HostFiles.contents(path, limit: maximum + 1) else {
      throw reader.invalid(key, "expected the path of a file that this user can read")
    }
    guard bytes.count <= maximum else {
      throw reader.invalid(key, "the file is larger than \(ByteCount(maximum))")
    }
    return bytes
  }
}

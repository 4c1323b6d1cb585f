public import Units

/// A page in the Prometheus text format, version 0.0.4. The format requires the series of a family
/// to be grouped, so add them consecutively.
public struct MetricsText: Sendable {
  public static let contentType = "text/plain; version=0.0.4; charset=utf-8"

  public private(set) var bytes: Bytes = []
  private var lastFamily = ""

  public init() { bytes.reserveCapacity(64 << 10) }

  /// Adds a series of a counter or gauge, with one value for each label of the family.
  public mutating func add(_ family: MetricFamily, _ labels: [String] = [], _ value: Double) {
    begin(family)
    append(family.name)
    if !labels.isEmpty {
      append("{")
      appendLabels(family.labels, labels)
      append("}")
    }
    endLine(with: value)
  }

  public mutating func add(
    _ family: MetricFamily, _ labels: [String] = [], count: some BinaryInteger
  ) { add(family, labels, Double(count)) }

  public mutating func add(_ family: MetricFamily, _ labels: [String] = [], flag: Bool) {
    add(family, labels, flag ? 1 : 0)
  }

  /// Adds a duration, in seconds.
  public mutating func add(_ family: MetricFamily, _ labels: [String] = [], duration: TimeSpan) {
    add(family, labels, Double(duration.microseconds) / 1e6)
  }

  /// - Parameter buckets: the text of each upper bound, and the number of values in that bucket
  ///   alone (not cumulative).
  mutating func add(
    histogram family: MetricFamily, _ labels: [String], buckets: [(bound: String, count: UInt64)],
    sum: Double
  ) {
    begin(family)
    let start = bytes.count
    appendLabels(family.labels, labels)
    let pairs = Bytes(bytes[start...])
    bytes.removeLast(pairs.count)
    var total: UInt64 = 0
    for bucket in buckets {
      total += bucket.count
      append(family.name)
      append("_bucket{")
      bytes += pairs
      append(pairs.isEmpty ? "le=\"" : ",le=\"")
      append(bucket.bound)
      append("\"}")
      endLine(with: Double(total))
    }
    for (suffix, value) in [("_sum", sum), ("_count", Double(total))] {
      append(family.name)
      append(suffix)
      if !pairs.isEmpty {
        append("{")
        bytes += pairs
        append("}")
      }
      endLine(with: value)
    }
  }

  /// Formats a value for Go's `ParseFloat`. Whole numbers have no fraction and no exponent.
  static func text(of value: Double) -> String {
    if let whole = Int64(exactly: value) { return String(whole) }
    if value.isNaN { return "NaN" }
    if value.isInfinite { return value > 0 ? "+Inf" : "-Inf" }
    return value.description
  }

  private mutating func begin(_ family: MetricFamily) {
    guard family.name != lastFamily else { return }
    lastFamily = family.name
    append("# HELP \(family.name) ")
    appendEscaped(family.help, isQuoted: false)
    append("\n# TYPE \(family.name) \(family.kind.name)\n")
  }

  private mutating func appendLabels(_ names: [String], _ values: [String]) {
    precondition(names.count == values.count, "\(values.count) values for the labels \(names)")
    for index in names.indices {
      if index > 0 { append(",") }
      append(names[index])
      append("=\"")
      appendEscaped(values[index], isQuoted: true)
      append("\"")
    }
  }

  private mutating func appendEscaped(_ text: String, isQuoted: Bool) {
    for byte in text.utf8 {
      switch byte {
      case UInt8(ascii: "\\"): append("\\\\")
      case UInt8(ascii: "\n"): append("\\n")
      case UInt8(ascii: "\"") where isQuoted: append("\\\"")
      default: bytes.append(byte)
      }
    }
  }

  private mutating func endLine(with value: Double) {
    bytes.append(UInt8(ascii: " "))
    append(MetricsText.text(of: value))
    bytes.append(UInt8(ascii: "\n"))
  }

  private mutating func append(_ text: String) { bytes.append(contentsOf: text.utf8) }
}

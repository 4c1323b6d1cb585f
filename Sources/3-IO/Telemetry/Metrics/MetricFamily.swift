/// The name and meaning of a metric, which all its series share.
public struct MetricFamily: Sendable {
  public enum Kind: Sendable, Equatable {
    case counter
    case gauge
    /// A histogram with the ascending upper bounds of its buckets, excluding `+Inf`.
    case histogram([Double])

    public var name: String {
      switch self {
      case .counter: "counter"
      case .gauge: "gauge"
      case .histogram: "histogram"
      }
    }
  }

  public let name: String
  public let kind: Kind
  public let labels: [String]
  public let help: String

  public init(_ name: String, _ kind: Kind, labels: [String] = [], _ help: String) {
    self.name = name
    self.kind = kind
    self.labels = labels
    self.help = help
  }
}

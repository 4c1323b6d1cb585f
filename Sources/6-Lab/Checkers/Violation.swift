/// A violation of one of the cluster's guarantees, found in a history.
public struct Violation: Hashable, Sendable, CustomStringConvertible {
  /// A guarantee of the runtime. Each has its own checker in this module.
  public enum Promise: String, Hashable, Sendable, CaseIterable {
    case jobConservation = "job conservation"
    case leaseExclusion = "lease exclusion"
    case scheduleExactness = "schedule exactness"
    case eventOrder = "event order"
    case consumerDelivery = "consumer delivery"
    case linearizability = "linearizability"
    case witness = "witness"
    case idempotency = "idempotency"
  }

  public let promise: Promise
  /// Describes what was observed and what was expected.
  public let text: String

  public init(_ promise: Promise, _ text: String) {
    self.promise = promise
    self.text = text
  }

  public var description: String { "\(promise.rawValue): \(text)" }
}

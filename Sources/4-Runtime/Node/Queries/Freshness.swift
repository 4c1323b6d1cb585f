public import GRPC
public import Messages
public import Units

/// How fresh the result of a query must be, as given by the `carillon-read` header.
public enum Freshness: Hashable, Sendable {
  /// The result reflects the state at some moment after the call arrived. This is the default.
  case linearizable
  /// The result reflects this node's current state, which may be out of date.
  case stale
  /// The call waits until this node has applied the given index.
  case atLeast(LogIndex)

  /// Reads `carillon-read` and `carillon-min-index`.
  public init(_ metadata: Metadata) throws(Failure) {
    switch metadata.isEmpty ? nil : metadata["carillon-read"] {
    case nil, "linearizable": self = .linearizable
    case "stale": self = .stale
    case "at-least":
      guard let index = metadata["carillon-min-index"].flatMap({ UInt64($0) }) else {
        throw Failure.field(
          "carillon-min-index", .fieldInvalid,
          "'carillon-read: at-least' requires the log index to wait for, as a whole number")
      }
      self = .atLeast(LogIndex(index))
    case let other?:
      throw Failure.field(
        "carillon-read", .fieldInvalid,
        "invalid value '\(other.prefix(40))': use linearizable, stale or at-least")
    }
  }
}

public import Units

/// A resource outside the cluster that requires a fencing token with every effect, and rejects
/// tokens older than the newest it has seen. Handlers should use such resources; this one shows
/// whether the tokens work.
public struct FencedResource: Sendable {
  private var newest: [RecordID: RecordID] = [:]

  public init() {}

  /// Applies an effect, and returns whether it was accepted.
  public mutating func apply(_ execution: RecordID, token: RecordID) -> Bool {
    if let known = newest[execution], token < known { return false }
    newest[execution] = token
    return true
  }
}

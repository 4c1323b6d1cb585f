package import Units

/// A command that was not applied because its idempotency key has the fingerprint of a stored key. The
/// leader reads the full hashes to find out whether the command is really a repeat.
public struct PossibleRepeat: Hashable, Sendable {
  /// The maximum number of records that are read for one proposal. The next proposal gets the rest.
  static let maxCandidates = 8

  package var command: Command
  package var lookup: KeyLookup
}

/// A search for an idempotency key in the records that may contain it.
package struct KeyLookup: Hashable, Sendable {
  package var key: CommandHeader.Idempotency
  /// The ids of the records, oldest first.
  package var candidates: [RecordID]

  package init(key: CommandHeader.Idempotency, candidates: [RecordID]) {
    self.key = key
    self.candidates = candidates
  }
}

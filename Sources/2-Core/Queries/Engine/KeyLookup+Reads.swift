import Definitions
public import Messages
public import StateMachine
import Units

extension KeyLookup {
  var reads: [StoreRead] {
    candidates.flatMap { [StoreRead.get(Keys.key(.answer, $0)), .get(Keys.key(.idempotency, $0))] }
  }

  /// Returns the original response, or a refusal if the key was used for another request. Returns nil
  /// if none of the records that were found contains the key.
  func outcome(_ found: QueryRun.Found) -> CommandOutcome? {
    for (number, record) in candidates.enumerated() {
      guard let keys = keys(ofCandidate: number, found),
        let index = keys.firstIndex(where: { $0.scope == key.scope })
      else { continue }
      guard keys[index].body == key.body else { return .refused(.idempotencyKeyReused) }
      return DeferredOutcome.repeated(record, index: UInt8(index)).resolve([found[2 * number]])
    }
    return nil
  }

  /// Returns nil if either of the candidate's two records is missing, or its keys are damaged.
  func keys(ofCandidate number: Int, _ found: QueryRun.Found) -> [(scope: Hash128, body: Hash128)]?
  {
    guard !found[2 * number].isEmpty, let record = found[2 * number + 1].first else { return nil }
    var keys: [(scope: Hash128, body: Hash128)] = []
    return KeyRecords.read(record.value) { keys.append(($0.scope, $0.body)) } ? keys : nil
  }
}

extension StateMachine {
  /// Returns the command to propose after the reads did not find its key. It is marked so that apply
  /// skips the records that were read. If a retry has stored the key in the meantime, that record has a
  /// higher id, and apply defers the command again.
  ///
  /// - Throws: DATA_LOSS if a record could not be read although it has not expired.
  public func nextProposal(
    for possible: PossibleRepeat, _ found: QueryRun.Found
  ) throws(Failure) -> Command {
    let lookup = possible.lookup
    let unexpired = idempotency.candidates(for: lookup.key.scope)
    var command = possible.command
    for (number, record) in lookup.candidates.enumerated() {
      if lookup.keys(ofCandidate: number, found) == nil, unexpired.contains(record) {
        throw StoredAnswer.missing(record)
      }
      command.header.idempotency?.checkedThrough = record
    }
    return command
  }

  /// Looks up the stored response for an idempotency key, for a retry whose target no longer
  /// exists.
  func keyedAnswer(_ body: Bytes) -> QueryStep {
    var record = RecordReader(body)
    let key = CommandHeader.Idempotency(scope: record.hash(), body: record.hash())
    let lookup = KeyLookup(key: key, candidates: idempotency.candidates(for: key.scope))
    guard !record.isDamaged, !lookup.candidates.isEmpty else { return .answer([0]) }
    return .read(
      lookup.reads,
      QueryRun { found in
        switch lookup.outcome(found) {
        case .success(let answer): .answer([1] + answer)
        case .failure(let failure): .failure(failure)
        case .refused(let refusal): .refused(refusal)
        case .deferred, nil: .answer([0])
        }
      })
  }
}

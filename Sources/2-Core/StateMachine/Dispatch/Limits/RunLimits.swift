package import Messages
package import Units

/// The limits that a run holds from its beginning until its flow closes.
package struct HeldLimits: Sendable, Hashable {
  /// The `GateID.key` of the run's concurrency key, or 0 if the run has none.
  var key: UInt64 = 0
  package var pools: [PoolClaim] = []
}

/// The share of a part in the limits of its enclosing runs.
package struct RunShare: Sendable, Hashable {
  /// The nearest enclosing run that took pool units.
  package var lender = RecordID.none
  var ignoresWindows = false
  /// Whether the part's run was in progress on a host when that host was drained.
  var outlastsDrain = false
}

/// The pool units that runs hold and lend. A run uses the units that it holds or the units that its
/// parts have taken, whichever is more, and borrows them in turn from the run above it.
package struct PoolLoans: Sendable {
  private struct Key: Sendable, Hashable {
    var run: RecordID
    var pool: String
  }

  private var accounts: [Key: (held: Int, lent: Int)] = [:]

  func idleUnits(of pool: String, in runs: [RecordID]) -> Int {
    runs.compactMap { accounts[Key(run: $0, pool: pool)] }.reduce(0) {
      $0 + max(0, $1.held - $1.lent)
    }
  }

  /// Takes units, or returns them if `units` is negative.
  /// - Parameter runs: the lenders, nearest first. If `isHeld` is true, the first run takes the units
  ///   for itself.
  /// - Returns: the change in the number of units that are in use in the pool.
  @discardableResult
  package mutating func take(
    _ units: Int, of pool: String, in runs: [RecordID], isHeld: Bool = false
  )
    -> Int
  {
    runs.reduce(units) { change, run in
      let key = Key(run: run, pool: pool)
      let before = accounts[key] ?? (held: 0, lent: 0)
      var after = before
      if isHeld, run == runs[0] { after.held += change } else { after.lent += change }
      accounts[key] = after.held == 0 && after.lent == 0 ? nil : after
      return max(after.held, after.lent) - max(before.held, before.lent)
    }
  }

  var memoryLines: [String] { accounts.map { "loan \($0.key.run) \($0.key.pool) \($0.value)" } }
}

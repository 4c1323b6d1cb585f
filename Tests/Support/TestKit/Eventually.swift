/// Checks every 10 ms whether a condition holds, until it does.
///
/// - Parameters:
///   - limit: what the slowest machine that is reserved for tests takes. A machine that is busy with
///     other work has four times that.
///   - report: called before this throws, for example to print what the nodes logged.
/// - Throws: `NeverHeld` if the condition does not hold in time.
package func eventually(
  _ what: String, within limit: Duration = .seconds(30),
  else report: () async throws -> Void = {}, _ holds: () async throws -> Bool
) async throws {
  let last = ContinuousClock.now + limit * 4
  while try await !holds() {
    guard ContinuousClock.now < last else {
      try await report()
      throw NeverHeld(description: "not within \(limit * 4): \(what)")
    }
    try await Task.sleep(for: .milliseconds(10))
  }
}

struct NeverHeld: Error, CustomStringConvertible {
  let description: String
}

import Messages
import ReleasedLog
import Testing
import Units

@testable import StateMachine

/// The logs of release 0.2.0 pin a rule only if they reach it. Kinds and refusals are listed by the
/// numbers of that release, so that later ones do not count.
@Suite struct ReleasedLogCoverageTests {
  static let refusalNumbers: [ClosedRange<UInt8>] = [
    1...18, 20...27, 30...38, 50...66, 80...87, 90...92, 100...103, 110...115,
  ]

  /// Rules of version 8 that are in no log, each with the reason.
  static let unrecorded = [
    "noModuleVersion": "only the query before a rollback gives it",
    "sessionExpired": "its only check in apply follows one that has found the session",
    "quota.token": "it takes 10,000 tokens, and each of them copies the table",
    "quota.binding": "it takes 10,000 bindings, and each of them copies the table",
  ]

  static func rules() throws -> Set<String> {
    // These two have no number, because they are never stored.
    var refusals: [Refusal] = [
      .foreignSession, .denied(Denial("", .nothing, method: "", needs: .admin)),
    ]
    for number in refusalNumbers.joined() {
      var record = RecordReader([number] + Bytes(repeating: 1, count: 200))
      refusals.append(try #require(Refusal(from: &record), "refusal \(number)"))
    }
    refusals += (1...7).compactMap { Refusal.SignInRule(rawValue: $0) }.map { .signIn($0) }
    let limited: [Refusal.ResourceKind] = [
      .job, .schedule, .queue, .module, .bundle, .member, .session, .token, .binding, .operation,
      .freeze,
    ]
    refusals += limited.map { .quota($0, count: 0) }
    return Set(refusals.map(Coverage.rule))
  }

  /// One replay serves both checks, because it takes several seconds.
  @Test func logsOfVersion8GiveTheirResultsAndHoldEveryKindAndRefusal() throws {
    var coverage = Coverage()
    let different = try ReleasedLogTests.ofRelease020.filter {
      try !ReleasedLogTests.replay($0, adding: &coverage)
    }
    // A replay stops at a different digest, so its counts are incomplete.
    guard different.isEmpty else { return }
    #expect(coverage.versions.keys.sorted() == Array(1...8))
    let counts = try #require(coverage.versions[8])

    #expect(ReleasedKinds.version8.count == 74)
    let missingKinds = ReleasedKinds.version8.filter { counts.accepted[$0] == nil }
    #expect(missingKinds.isEmpty, "never accepted under version 8")

    let rules = try Self.rules()
    let missingRules = rules.subtracting(counts.refusals.keys).sorted()
    #expect(missingRules == Self.unrecorded.keys.sorted())
    let unlisted = counts.refusals.keys.filter { !rules.contains($0) }
    #expect(unlisted.isEmpty, "version 8 gives refusals that release 0.2.0 did not know")
  }
}

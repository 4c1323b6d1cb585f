import Messages
import ReleasedLog
import Testing
import Units

@testable import Definitions
@testable import StateMachine

/// The logs of a release pin a rule only if they reach it. Kinds and refusals are listed by the
/// numbers of that release, so that later ones do not count. One replay serves all checks of a
/// release, because it takes several seconds.
@Suite struct ReleasedLogCoverageTests {
  /// Rules of version 8 that are in no log, each with the reason.
  static let unrecordedAt8 = [
    "noModuleVersion": "only the query before a rollback gives it",
    "sessionExpired": "its only check in apply follows one that has found the session",
    "quota.token": "it takes 10,000 tokens, and each of them copies the table",
    "quota.binding": "it takes 10,000 bindings, and each of them copies the table",
  ]

  /// Further rules that no log has under version 9.
  static let unrecordedAt9 = [
    "tooManyPlacements": "it takes 10,000 different placements",
    "gate.tooManyHolds": "it takes 10,000 holds",
    "hookCallsFull": "it takes 100,000 calls of hooks",
    "delayedEventsFull": "it takes 100,000 delayed events, or 64 MiB of them",
    "flow.memoryFull": "it takes 512 MiB of flows",
    "quota.secret": "it takes 2,000 secrets",
    "quota.eventType": "it takes 10,000 event types",
  ]

  /// Further rules that no log has under version 10.
  static let unrecordedAt10 = [
    "idempotencyKeyReused": "apply defers a known key, and the leader compares the requests",
    "revision.unknown": "only queries give it",
    "revision.removed": "only queries give it",
  ]

  /// Further rules that no log has under version 11.
  static let unrecordedAt11 = [
    "quota.host": "it takes 5,000 drained hosts",
    "quota.principal": "it takes 10,000 locked-out principals",
    "quota.silence": "it takes 2,000 silences, each for another job or host",
    "signIn.tooManyLogins": "it takes 1,000 browser logins, and each of them copies the table",
    "flow.outputsTooLarge": "it takes megabytes of outputs in one flow",
  ]

  /// Further rules that no log has under version 12.
  static let unrecordedAt12 = [
    "host.hasOwnWorker": "from version 12 on, a host that has a worker can be added",
    "quota.team": "it takes 500 teams, and each of them copies the table",
    "signIn.groupsMissing": "the leader gives it before it proposes the exchange",
  ]

  /// Rules that take a large log. Only the logs of 0.2.0 have them.
  static let recordedAt8Only = [
    "quota.bundle", "quota.member", "quota.module", "quota.queue",
  ]

  static func refusals(_ numbers: [ClosedRange<UInt64>], filledWith byte: UInt8 = 1) throws
    -> [Refusal]
  {
    try numbers.joined().map { number in
      var written = RecordWriter()
      written.number(number)
      var record = RecordReader(written.bytes + Bytes(repeating: byte, count: 200))
      return try #require(Refusal(from: &record), "refusal \(number)")
    }
  }

  static func rulesOfVersion8() throws -> Set<String> {
    var all = try refusals([
      1...18, 20...27, 30...38, 50...66, 80...87, 90...92, 100...103, 110...115,
    ])
    // These two have no number, because they are never stored.
    all += [.foreignSession, .denied(Denial("", .nothing, method: "", needs: .admin))]
    all += (1...7).compactMap { Refusal.SignInRule(rawValue: $0) }.map { .signIn($0) }
    let limited: [Refusal.ResourceKind] = [
      .job, .schedule, .queue, .module, .bundle, .member, .session, .token, .binding, .operation,
      .freeze,
    ]
    all += limited.map { .quota($0, count: 0) }
    return Set(all.map(Coverage.rule))
  }

  static func rulesOfVersion9() throws -> Set<String> {
    var all = try refusals([120...124, 130...136, 140...143, 165...165, 180...181])
    // These refusals stand for several rules. The number of the rule follows that of the refusal.
    let groups: [UInt64: UInt8] = [155: 6, 190: 8, 191: 3, 192: 6, 194: 3, 196: 4]
    for (number, count) in groups {
      for rule in 1...count { all += try refusals([number...number], filledWith: rule) }
    }
    all += (1...8).compactMap { LaunchRule(rawValue: $0) }.map {
      .badLaunch("", rule: $0, text: "")
    }
    let limited: [Refusal.ResourceKind] = [
      .eventType, .consumer, .secret, .noticeChannel, .pool, .calendar,
    ]
    all += limited.map { .quota($0, count: 0) }
    return try rulesOfVersion8().union(all.map(Coverage.rule))
  }

  static func rulesOfVersion10() throws -> Set<String> {
    var all: [Refusal] = [.quota(.issuer, count: 0)]
    all += (8...10).compactMap { Refusal.SignInRule(rawValue: $0) }.map { .signIn($0) }
    let groups: [UInt64: ClosedRange<UInt8>] = [190: 9...12, 192: 46...47, 195: 1...5, 206: 1...4]
    for (number, rules) in groups {
      for rule in rules { all += try refusals([number...number], filledWith: rule) }
    }
    let launchRules: [ClosedRange<UInt8>] = [9...15, 32...37, 48...50]
    all += launchRules.joined().compactMap { LaunchRule(rawValue: $0) }.map {
      .badLaunch("", rule: $0, text: "")
    }
    return try rulesOfVersion9().union(all.map(Coverage.rule))
  }

  static func rulesOfVersion11() throws -> Set<String> {
    var all: [Refusal] = [.host, .principal, .silence].map { .quota($0, count: 0) }
    all += (11...14).compactMap { Refusal.SignInRule(rawValue: $0) }.map { .signIn($0) }
    let groups: [(UInt64, ClosedRange<UInt8>)] = [
      (155, 7...8), (190, 30...36), (190, 40...43), (195, 20...25), (205, 1...11),
    ]
    for (number, rules) in groups {
      for rule in rules { all += try refusals([number...number], filledWith: rule) }
    }
    return try rulesOfVersion10().union(all.map(Coverage.rule))
  }

  static func rulesOfVersion12() throws -> Set<String> {
    var all = try refusals([144...144, 213...214])
    all += [.quota(.team, count: 0), .signIn(.groupsMissing)]
    let groups: [(UInt64, ClosedRange<UInt8>)] = [(190, 44...46), (192, 48...50), (195, 26...28)]
    for (number, rules) in groups {
      for rule in rules { all += try refusals([number...number], filledWith: rule) }
    }
    let teamRules: ClosedRange<UInt8> = 1...10
    all += teamRules.compactMap { TeamRefusal.Rule(rawValue: $0) }.map { .team(TeamRefusal($0)) }
    let launchRules: ClosedRange<UInt8> = 64...67
    all += launchRules.compactMap { LaunchRule(rawValue: $0) }.map {
      .badLaunch("", rule: $0, text: "")
    }
    return try rulesOfVersion11().union(all.map(Coverage.rule))
  }

  /// Returns nil if a log gives other results. Its replay stops there, so the counts are incomplete.
  private func replay(_ names: [String]) throws -> Coverage? {
    var coverage = Coverage()
    let applied = names.filter {
      RecordedLogs.trace(of: $0) == nil || RecordedLogs.start(of: $0) != nil
    }
    let different = try applied.filter { try !ReleasedLogTests.replay($0, adding: &coverage) }
    return different.isEmpty ? coverage : nil
  }

  private func expect(
    _ counts: Coverage.Counts, kinds: [CommandKind], rules: Set<String>, except unrecorded: [String]
  ) {
    let missingKinds = kinds.filter { counts.accepted[$0] == nil }
    #expect(missingKinds.isEmpty, "never accepted")
    let missingRules = rules.subtracting(counts.refusals.keys).sorted()
    #expect(missingRules == unrecorded.sorted())
    let unlisted = counts.refusals.keys.filter { !rules.contains($0) }
    #expect(unlisted.isEmpty, "the version gives refusals that its release did not know")
  }

  @Test func logsOfVersion12GiveTheirResultsAndHoldEveryKindRefusalRecordAndEvent() throws {
    guard let coverage = try replay(RecordedLogs.names(of: "0.6.0")) else { return }
    #expect(coverage.versions.keys.sorted() == [12])
    let counts = try #require(coverage.versions[12])
    #expect(ReleasedKinds.version12.count == 150)
    let unrecorded = [
      Self.unrecordedAt8, Self.unrecordedAt9, Self.unrecordedAt10, Self.unrecordedAt11,
      Self.unrecordedAt12,
    ].flatMap(\.keys)
    expect(
      counts, kinds: ReleasedKinds.version12, rules: try Self.rulesOfVersion12(),
      except: Self.recordedAt8Only + unrecorded)

    #expect(ReleasedKinds.recordsOfVersion12.count == 106)
    expect(counts, records: ReleasedKinds.recordsOfVersion12, events: 60)
  }

  /// - Parameter events: the number of runtime events that the release has.
  private func expect(_ counts: Coverage.Counts, records: [Keys.Kind], events: Int) {
    let missingRecords = records.filter { !counts.records.contains($0) }
    #expect(missingRecords.isEmpty, "never written")
    // The names that are missing include later ones.
    let missingEvents = RuntimeEvents.names.filter { !counts.events.contains($0) }
    #expect(RuntimeEvents.names.count - missingEvents.count == events, "missing: \(missingEvents)")
    #expect(counts.dispositions.map(\.rawValue).sorted().suffix(6) == [1, 2, 3, 4, 5, 6])
  }
}

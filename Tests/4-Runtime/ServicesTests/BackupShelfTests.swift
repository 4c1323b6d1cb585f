import Sealing
import Testing
import Units

@testable import Services

@Suite struct BackupShelfTests {
  private static let now = Instant(seconds: 1_800_000_000)
  private let shelf = BackupShelf(cluster: "c1", at: now)

  private func name(hoursAgo: Int64, cluster: String = "c1", isBeforeUpgrade: Bool = false)
    -> String
  {
    BackupShelf(cluster: cluster, at: Self.now - .hours(hoursAgo)).name(
      isBeforeUpgrade: isBeforeUpgrade, besides: [])
  }

  @Test func backupsOfOneSecondHaveDifferentNamesInTheirOrder() {
    var names: [String] = []
    for _ in 0..<3 { names.insert(shelf.name(isBeforeUpgrade: false, besides: names), at: 0) }
    #expect(Set(names).count == 3)
    #expect(shelf.sorted(names.reversed()) == names)
  }

  @Test func newBackupIsKeptAfterAnEarlierOneOfItsSecondWasDeleted() {
    var kept: [String] = []
    for _ in 0..<4 {
      let new = shelf.name(isBeforeUpgrade: false, besides: kept)
      let sizes = Dictionary(uniqueKeysWithValues: (kept + [new]).map { ($0, UInt64(1)) })
      #expect(shelf.surplus(sizes, keep: 1) == kept)
      kept = [new]
    }
  }

  @Test func onlyARecentDailyBackupOfThisClusterPostponesTheNext() {
    #expect(!shelf.isDue([name(hoursAgo: 23), name(hoursAgo: 47), name(hoursAgo: -500)]))
    for other in [
      name(hoursAgo: 24), name(hoursAgo: -2), name(hoursAgo: 1, cluster: "c2"),
      name(hoursAgo: 1) + ".part",
      name(hoursAgo: 1, isBeforeUpgrade: true), "notes.txt",
    ] {
      #expect(shelf.isDue([other]), "\(other)")
    }
  }

  @Test(arguments: [
    (2, UInt64.max, [Int64(0), 24, 100]), (9, .max, [0, 24, 48, 100, -500]), (9, 20, [0, 100]),
    (9, 0, [0]),
  ])
  func theNewestBackupsWithinTheBudgetStay(keep: Int, budget: UInt64, kept: [Int64]) {
    let names = Dictionary(
      uniqueKeysWithValues: [-500, 0, 24, 48, 100, 200, 800].map {
        (name(hoursAgo: $0, isBeforeUpgrade: $0 >= 100), $0)
      })
    var sizes = names.mapValues { _ in UInt64(10) }
    sizes[name(hoursAgo: 900, cluster: "c2")] = 10
    let deleted = shelf.surplus(sizes, keep: keep, budget: budget).map { names[$0] }
    #expect(Set(deleted) == Set(names.values.filter { !kept.contains($0) }))
  }

  @Test func onlyTheRecoveryKeyOpensWhatWasSealedForIt() throws {
    let (key, content) = (RecoveryKey(), Bytes("the keys".utf8))
    let sealed = try RecoveryKey.seal(content, for: key.publicKey)
    for saved in [key.text, "\u{FEFF}key: \"\(key.text)\"\r\n"] {
      #expect(try RecoveryKey(saved: saved).open(sealed) == content)
    }
    #expect(throws: KeyProblem.self) { try RecoveryKey().open(sealed) }
    #expect(throws: KeyProblem.self) { try RecoveryKey(saved: String(key.text.dropLast())) }
    for index in sealed.indices {
      var altered = sealed
      altered[index] ^= 1
      #expect(throws: KeyProblem.self) { try key.open(altered) }
    }
  }

  @Test(arguments: [
    ("", "ab", "ab"), ("a", "abc", "abc"), ("b", "ab", "b"), ("ab", "b", "ab"), ("a", "bc", "a"),
    ("ab", "bca", "abc"),
  ])
  func aNodeTakesOnlyTheKeysThatFollowItsOwn(own: String, other: String, merged: String) {
    func file(_ keys: String) -> Bytes {
      keys.utf8.flatMap { Base64.encode(Bytes(repeating: $0, count: 32)) + [UInt8(ascii: "\n")] }
    }
    #expect(KeyFile.merging(file(other), into: file(own)) == file(merged))
  }
}

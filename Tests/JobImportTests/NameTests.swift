import JobImport
import Messages
import Testing
import Units

struct NameTests {
  @Test func aNameNeverChanges() {
    let result = Import(crontab: "0 2 * * * /usr/local/bin/backup.sh --full")
    #expect(result.all.map(\.name) == ["db1-backup-full-aab59ecd"])
  }

  @Test(arguments: [
    ("cd /srv && php artisan schedule:run >/dev/null 2>&1", "artisan-schedule-run"),
    ("flock -n /run/a.lock timeout 5m /opt/sync.py eu", "sync-eu"), ("备份", "job"),
    ("A=hunter2 dump -p hunter2 -phunter2 https://a.example/hunter2", "dump"),
  ])
  func namesAreReadable(_ command: String, _ words: String) {
    #expect(
      Import(crontab: "@daily " + command).all.map { String($0.name.dropLast(9)) } == [
        "db1-" + words
      ])
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>)
  func namesOutlastOrderTimesAndOtherLines(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    func names(_ count: Int, host: String = "db1") -> Set<[String]> {
      let lines = (0..<count).shuffled(using: &random).map {
        "\(random.below(60)) * * * * a -n \($0)"
      }
      return Set(
        Import(crontab: lines.joined(separator: "\n"), host: host).all.map {
          [$0.name, $0.command]
        })
    }
    let first = names(20)
    #expect(Set(first.map(\.first)).count == 20)
    #expect(first.isSubset(of: names(30)))
    #expect(first.isDisjoint(with: names(20, host: "DB1")))
  }

  @Test func linesWithOneCommandKeepTheirJobs() {
    func jobs(_ minutes: [Int], path: String = "tab", over stored: [Job] = []) -> [Job] {
      let text = minutes.map { "\($0) * * * * root a" }.joined(separator: "\n")
      return Import(crontab: text, .system, path: path, stored: stored).all
    }
    let stored = jobs([3, 5])
    let (first, second) = (stored[0].name, stored[1].name)
    #expect(jobs([5, 3]).map(\.name) == [second, first])
    #expect(jobs([1, 3, 5], over: stored).map(\.name) == [first + "_3", first, second])
    #expect(jobs([5, 9], over: stored).map(\.name) == [second, first])
    #expect(jobs([5], over: stored).map(\.name) == [second])
    #expect(jobs([5, 9], path: "other", over: stored).map(\.name) == [second, first + "_3"])
  }
}

import JobImport
import Messages
import Testing
import Units

struct NameTests {
  @Test(arguments: [
    ("/usr/local/bin/backup.sh --full", "backup-full"),
    ("cd /srv && php artisan schedule:run >/dev/null 2>&1", "artisan-schedule-run"),
    ("flock -n /run/a.lock timeout 5m /opt/sync.py eu", "sync-eu"), ("备份", "job"),
    ("cd / && run-parts --report /etc/cron.hourly", "cron-hourly"),
    ("test -x /usr/sbin/anacron || { cd / && run-parts --report /etc/cron.daily; }", "cron-daily"),
    ("test -x /usr/sbin/anacron || ( cd / && run-parts /etc/cron.weekly )", "cron-weekly"),
    ("perl -e 'sleep int(rand(43200))' && certbot -q renew --no-random-sleep", "certbot-renew"),
    ("[ -x /a ] && if [ ! -d /run/b ]; then /usr/lib/php/sessionclean; fi", "sessionclean"),
    ("test -e /run/a || SERVICE_MODE=1 /sbin/e2scrub_all -A -r", "e2scrub-all"),
    ("su - postgres -c 'nice -n 19 pg_dump shop | gzip >/a'", "pg-dump-shop"),
    ("sudo -u www-data python3.11 -m app.jobs", "app"), ("$HOME/bin/warm-cache", "warm-cache"),
    ("curl -fsS https://example.org/Hunter2", "curl-example-org"), ("echo hello", "echo"),
    ("sleep 5; $PHP artisan queue", "artisan-queue"), ("${BACKUP} --full", "backup-full"),
    ("env $(cat /a.env) /opt/sync.sh", "sync"), ("$DUMP Hunter", "dump"),
    // Any of these arguments may be a password.
    ("A=hunter dump -p hunter -phunter", "dump"), ("dump Hunter2", "dump"),
    ("dump shop hunter", "dump-shop"), ("sshpass -p hunter scp a b", "scp"),
  ])
  func namesAreReadable(_ command: String, _ words: String) {
    #expect(Import(crontab: "@daily " + command).all.map(\.name) == ["db1-" + words])
  }

  @Test func aTimerIsNamedAfterItsUnit() throws {
    let files = [
      "lib/a@.timer": "[Timer]\nOnCalendar=daily", "lib/a@.service": "[Service]\nExecStart=/a",
    ]
    #expect(try Import(timer: "a@Shop.timer", files).all.map(\.name) == ["db1-a-shop"])
  }

  @Test func aTakenNameGetsTheUserOrANumber() {
    let text = "@daily root a -x\n@daily root a -y\n@daily www a -z\n@daily root b"
    let result = Import(crontab: text, .system, stored: [Job(name: "db1-b")])
    #expect(result.all.map(\.name) == ["db1-a", "db1-a_2", "db1-a-www", "db1-b_2"])
    #expect(result.says("db1-b already exists and was not created by an import"))
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func jobsOutlastOrderTimesAndOtherLines(seed: UInt64) {
    var (random, cluster) = (SeededGenerator(seed: seed), ImportTarget())
    func load(_ numbers: Range<Int>) -> Set<[String]> {
      let lines = numbers.shuffled(using: &random).map { "\(random.below(60)) * * * * a -n \($0)" }
      return Set(cluster.load(lines.joined(separator: "\n")).map { [$0.job.name, $0.job.command] })
    }
    let first = load(10..<30)
    #expect(Set(first.map(\.first)).count == 20)
    #expect(first.isSubset(of: load(0..<40)) && cluster.jobs.count == 40)
  }

  @Test func linesWithOneCommandKeepTheirJobs() {
    var start = ImportTarget()
    func names(_ minutes: [Int], path: String = "tab") -> [String] {
      var cluster = start
      let text = minutes.map { "\($0) * * * * root a" }.joined(separator: "\n")
      return cluster.load(text, .system, path: path).map(\.job.name)
    }
    #expect(names([5, 3]) == ["db1-a_2", "db1-a"])
    start.load("3 * * * * root a\n5 * * * * root a", .system)
    #expect(names([1, 3, 5]) == ["db1-a_3", "db1-a", "db1-a_2"])
    #expect(names([5, 9]) == ["db1-a_2", "db1-a"])
    #expect(names([5]) == ["db1-a_2"])
    #expect(names([5, 5, 3]) == ["db1-a_2", "db1-a_3", "db1-a"])
    #expect(names([5, 9], path: "other") == ["db1-a_2", "db1-a_3"])
  }

  @Test(arguments: [
    ("0 1 * * * a 2>&1", "tab", ["db1-a"]), ("0 9 * * * a -x", "tab", ["db1-a"]),
    ("0 9 * * * a -x\n0 1 * * * a -y", "tab", ["db1-a_2", "db1-a"]),
    // It is not certain that these replace the old line.
    ("0 8 * * * a -x\n0 9 * * * a -y", "tab", ["db1-a_2", "db1-a_3"]),
    ("0 1 * * * a --full", "tab", ["db1-a-full"]), ("0 1 * * * a -x", "other", ["db1-a_2"]),
  ])
  func anEditedCommandUpdatesItsJobIfThatIsCertain(
    _ text: String, _ path: String, _ names: [String]
  ) {
    var cluster = ImportTarget()
    cluster.load("0 1 * * * a")
    #expect(cluster.load(text, path: path).map(\.job.name) == names)
  }

  @Test func aCommentNamesALineWithoutAProgramButRenamesNoJob() {
    var cluster = ImportTarget()
    cluster.load("@daily env >/tmp/a")
    let text = "# Save the environment\n@daily env >/tmp/a\n# Save it again\n@hourly env >/tmp/b"
    #expect(cluster.load(text).map(\.job.name) == ["db1-env", "db1-save-it-again"])
  }
}

import JobImport
import Messages
import Testing
import Units

/// Calendars are compared with systemd's, and scripts are run, in `InteropTests/handlers/test_timers.py`.
struct TimerTests {
  @Test func dropInsAndTemplates() throws {
    let result = try Import(
      timer: "db-dump@a-b.timer",
      [
        "lib/db-dump@.timer": "[Timer]\nOnBootSec=1\nPersistent=yes\nRandomizedDelaySec=1h 30min",
        "etc/db-dump@a-b.timer.d/a.conf": "[Timer]\nOnCalendar=\nOnCalendar=2:30 Asia/Tokyo",
        "lib/db-dump@.service": "[Service]\nExecStart=/old\nPrivateTmp=yes\n[Unit]\nUser=wrong",
        "lib/db-dump@.service.d/1.conf": "[Service]\nUser=hidden",
        "etc/db-dump@.service.d/1.conf": "[Service]\nExecStart=\nExecStart=/new %i \\\n# a\n %I",
        "lib/db-.service.d/2.conf": "[Service]\nType=oneshot\nTimeoutSec=90\nMemoryMax=1.5G",
      ])
    let job = try #require(result.all.first)
    #expect([job.command, job.user, job.directory] == ["/new a-b a/b", "root", "/"])
    #expect(job.schedule == "30 2 * * *" && job.zone == "Asia/Tokyo" && !job.atBoot)
    #expect(job.timeouts?.attempt == .seconds(90) && job.timeouts?.startWithin == nil)
    #expect(job.resources?.memoryBytes == 1_610_612_736)
    #expect(result.jobs[0].schedules.map(\.jitter) == [.minutes(90)])
    #expect(result.says("PrivateTmp=, [Unit] User="))
  }

  @Test func monotonicTimers() throws {
    let job = try #require(try Import(timer: "OnBootSec=15min\nOnUnitActiveSec=1d").all.first)
    #expect(job.atBoot && job.schedule == "@every 24h" && job.command.contains("sleep 900"))
  }

  @Test(arguments: [
    ("OnCalendar=2031-01-01", "", "years"), ("OnCalendar=Fri *-*-13", "", "weekdays"),
    ("OnCalendar=", "", "no OnCalendar"), ("Unit=b.target", "", "no service"),
    ("Unit=b.service", "", "--unit-path"), ("OnBootSec=soon", "", "no time span"),
    ("", "ExecStart=", "no ExecStart"), ("", "ExecStart=/a 'b", "quote"),
    ("", "ExecStart=/a %Z", "%Z"),
    ("", "User=ada\nExecStartPre=+/a", "one user"), ("", "DynamicUser=yes", "as root"),
    ("", "RootDirectory=/a", "host's files"), ("", "what", "line 3"),
  ])
  func refusals(_ timer: String, _ service: String, _ reason: String) throws {
    let result = try Import(
      timer: "OnCalendar=daily\n" + timer, service: "ExecStart=/a\n" + service)
    #expect(result.jobs.isEmpty && result.says(reason), "\(result.warnings)")
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func everyDamagedTimerIsImportedOrNamed(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let marks = Array("*/-,.:~%\\\"' \n@09;=${}\u{301}".unicodeScalars)
    func damaged(_ text: String) -> String {
      let scalars = text.unicodeScalars.map {
        random.below(50) == 0 ? marks[Int(random.below(UInt64(marks.count)))] : $0
      }
      return String(String.UnicodeScalarView(scalars))
    }
    for _ in 0..<300 {
      let result = try Import(
        timer: damaged("OnCalendar=Mon..Fri *-1,7~7/1 2..8/2:30\nOnUnitActiveSec=1h 5m"),
        service: damaged(
          "Environment='A=\\x41 b'\nExecStart=-@/a b $A ${A} %i ; c\nMemoryMax=999999T"))
      #expect(result.jobs.count == (result.says("a.timer: not imported") ? 0 : 1))
    }
  }
}

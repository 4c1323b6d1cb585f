import JobImport
import Messages
import Testing
import Units

/// Calendars are compared with systemd's, in `InteropTests/handlers/test_timers.py`, and scripts are
/// run in `test_services.py`.
struct TimerTests {
  @Test func dropInsAndTemplates() throws {
    let result = try Import(
      timer: "db-dump@a-b.timer",
      [
        "lib/db-dump@.timer": "[Timer]\nOnBootSec=1\nPersistent=yes\nRandomizedDelaySec=1h 30min",
        "etc/db-dump@a-b.timer.d/a.conf": "[Timer]\nOnCalendar=\nOnCalendar=2:30 Asia/Tokyo",
        "lib/db-dump@.service": "[Service]\nExecStart=/old\nCPUWeight=10\n[Unit]\nUser=wrong",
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
    #expect(result.says("CPUWeight=, [Unit] User="))
  }

  @Test func aSimpleServiceGetsAsLongToStopAsUnderSystemd() throws {
    #expect(try Import(timer: "OnCalendar=daily").all.first?.timeouts?.killGrace == .seconds(90))
  }

  @Test func weeklyIntervalCatchesUpAfterAnOutageOfSeveralDays() throws {
    let schedule = try Import(timer: "OnUnitActiveSec=1w").jobs.first?.schedules.first
    #expect(schedule?.catchUpWindow == .hours(24 * 366))
  }

  @Test func monotonicTimers() throws {
    let job = try #require(try Import(timer: "OnBootSec=15min\nOnUnitActiveSec=1d").all.first)
    #expect(job.atBoot && job.schedule == "@every 24h" && job.command.contains("sleep 900"))
  }

  @Test(arguments: [
    ("OnCalendar=2031-01-01", "", "a year"), ("OnCalendar=Fri *-*-13", "", "weekdays"),
    ("OnCalendar=", "", "no OnCalendar"), ("Unit=b.target", "", "not a service"),
    ("Unit=b.service", "", "--unit-path"), ("OnBootSec=soon", "", "invalid duration"),
    ("", "ExecStart=", "no ExecStart"), ("", "ExecStart=/a 'b", "quote"),
    ("", "ExecStart=/a %Z", "%Z"),
    ("", "DynamicUser=yes", "as root"),
    ("", "RootDirectory=/a", "host's files"), ("", "what", "line 3"),
  ])
  func refusals(_ timer: String, _ service: String, _ reason: String) throws {
    let result = try Import(
      timer: "OnCalendar=daily\n" + timer, service: "ExecStart=/a\n" + service)
    #expect(result.jobs.isEmpty && result.says(reason), "\(result.warnings)")
  }

  @Test(
    arguments: [
      "BindPaths=/a:/b", "LoadCredential=a:/b", "PassEnvironment=A", "NetworkNamespacePath=/a",
      "AmbientCapabilities=CAP_NET_RAW", "RemainAfterExit=yes", "WatchdogSec=5", "Type=notify",
      "Restart=always", "ExecStartPost=/b", "StandardOutput=tty", "StandardInput=socket", "Usr=ada",
      "KillSignal=SIGWINCH", "SuccessExitStatus=256", "UMask=8", "RuntimeDirectory=.",
      "RuntimeDirectory=a/../..", "StateDirectory=/a", "CacheDirectory=a:b", "EnvironmentFile=/a*",
      "ExecStart=/a ${CACHE_DIRECTORY}/", "ExecStart=sh -c 'a $$CREDENTIALS_DIRECTORY/b'",
      "ExecStartPre=/a $EXIT_STATUS", "ExecStop=kill $MAINPID", "ExecStart=/a ${b%.c}",
      "ExecStart=|a", "ExecStopPost=/b\nType=forking", "PrivateTmp=yes", "ProtectSystem=strict",
      "NoNewPrivileges=true", "CapabilityBoundingSet=", "RestrictAddressFamilies=none",
      "LimitCORE=0",
      "MemorySwapMax=0", "MemoryHigh=1G", "MemoryMax=50%", "LimitFSIZE=0",
      "DynamicUser=yes\nUser=ada",
      "[Unit]OnFailure=b.service", "[Unit]FailureAction=reboot", "[Unit]ConditionMemory=>1G",
      "[Unit]AssertSecurity=selinux", "[Unit]ConditionNew=1", "[Unit]Conflicts=b.service",
      "[Unit]Wants=b.service", "[Unit]ConditionPathExists=a", "[Unit]ConditionCapability=CAP_NEW",
    ] as [String])
  func aSettingThatCannotBeReproducedIsRefusedByName(line: String) throws {
    let setting = line.split(separator: "]").last ?? ""
    let result = try Import(
      service: "ExecStart=/a\n" + (line.hasPrefix("[") ? "[Unit]\n" : "") + setting)
    let name = setting.prefix { $0 != "=" }
    #expect(result.says("not imported: \(name)= in a.service"), "\(result.warnings)")
    #expect(result.jobs.isEmpty)
  }

  @Test(
    arguments: [
      "RemainAfterExit=no", "BindPaths=/a\nBindPaths=", "[Unit]\nFailureAction=none",
      "[Unit]\nConditionMemory=>1G\nConditionPathExists=", "[Unit]\nWants=network-online.target",
      "[Unit]\nRequires=a.timer\nConflicts=shutdown.target", "X-Note=a", "User=0\nGroup=root",
      "ProtectSystem=no", "ProtectHome=yes\nProtectHome=", "ProtectProc=default",
      "LimitAS=infinity",
      "MemoryMax=infinity", "CapabilityBoundingSet=\nCapabilityBoundingSet=~", "ReadWritePaths=/a",
    ] as [String])
  func aSettingThatIsOffChangesNothing(lines: String) throws {
    let result = try Import(service: "ExecStart=/a\n" + lines)
    #expect(result.all.map { [$0.command, $0.user] } == [["/a", "root"]], "\(result.warnings)")
  }

  @Test func aPrivilegedCommandMakesTheJobStartAsRoot() throws {
    for (prefix, user) in [("+", "root"), ("!", "root"), ("!!", "ada"), ("-:", "ada")] {
      let result = try Import(service: "User=ada\nExecStartPre=\(prefix)/a\nExecStart=/b")
      #expect(result.all.map(\.user) == [user])
      #expect(result.says("may run jobs as root") == (user == "root"))
    }
  }

  @Test func exitStatusesAndKillModeBecomeFieldsOfTheJob() throws {
    let service = "ExecStart=/a\nSuccessExitStatus=0 TEMPFAIL 1\nKillMode=process"
    let job = try #require(try Import(service: service).all.first)
    #expect(job.command == "/a" && job.successExitCodes == [1, 75])
    #expect(job.keepBackground && !job.waitForBackground)
    // A failed assertion exits with 1, which must not count as success.
    let guarded = try Import(service: service + "\n[Unit]\nAssertPathExists=/b")
    #expect(guarded.all.map(\.successExitCodes) == [[]])
  }

  @Test(
    arguments: [
      ("StartLimitBurst=3\nStartLimitIntervalSec=1h", 2), ("StartLimitIntervalSec=infinity", 4),
      ("", 100), ("StartLimitIntervalSec=0", 100), ("StartLimitBurst=0", 100),
    ] as [(String, UInt32)])
  func restartsBecomeRetriesUpToTheStartLimit(limit: String, retries: UInt32) throws {
    let service = "ExecStart=/a\nRestart=on-failure\nRestartSec=10min\nRestartPreventExitStatus=2"
    let retry = try #require(try Import(service: service + "\n[Unit]\n" + limit).all.first?.retry)
    #expect(retry.retries == retries && retry.backoff == .fixed && retry.delay == .minutes(10))
    #expect(retry.finalExitCodes == [2])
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

  @Test func timeThatSeveralCalendarsMatchBelongsToTheFirst() throws {
    let entries = ["daily", "Mon 0,6:00", "12:00", "daily"].map { "OnCalendar=\($0)" }
    let result = try Import(timer: entries.joined(separator: "\n"))
    let first = ExclusionWindow(cron: "0 0 * * *", span: .seconds(1), zone: "Europe/Berlin")
    #expect(result.jobs[0].schedules.map(\.exclusions) == [[], [first], []])
    #expect(!result.says("same time"))
  }
}

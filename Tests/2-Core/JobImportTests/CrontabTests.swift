import JobImport
import Messages
import Testing
import Units

/// What a command gets is compared with the real cron in `InteropTests/handlers/test_crontabs.py`.
struct CrontabTests {
  @Test func variablesOfTheHostThatTheJobsLackAreNamedWithoutTheirValues() {
    var result = Import(crontab: "OWN=1\n@daily a")
    let file = "PATH=/bin\n#OLD=1\nOWN=2\nLANG=\"C.UTF-8\"\nexport http_proxy=hidden\nB=\"c d\"\n"
    result.check(hostVariables: Bytes(file.utf8), path: "/etc/environment")
    #expect(result.says("sets http_proxy, B on this machine") && !result.says("hidden"))
  }

  @Test(arguments: [
    (" \t05\t02 * *  7", "05 02 * * 7"), ("*/90 * * * *", "*/60 * * * *"),
    ("@midnight", "@midnight"),
    ("0 0 * january sunday", "0 0 * jan sun"), ("0 0 * * Monday-Friday", "0 0 * * Mon-Fri"),
    ("~ 2~5 * * *", "H H(2-5) * * *"), ("~30/10 * * * *", "H(0-30)/10 * * * *"),
    ("-0 1 * * *", "0 1 * * *"), ("@every 90m", "@every 90m"), ("@reboot", ""),
    ("CRON_TZ=Asia/Tokyo 0 1 * * *", "0 1 * * *"),
  ])
  func times(_ written: String, _ expression: String) throws {
    let job = try #require(Import(crontab: "\(written) www A=1 php a # b", .system).all.first)
    #expect([job.schedule, job.user, job.command] == [expression, "www", "A=1 php a # b"])
    #expect(job.atBoot == expression.isEmpty)
  }

  @Test(arguments: [
    ("0 0 12 * * ? * x", "extra time field"), ("0 0 1 * * MON x", "extra time field"),
    ("61 * * * * x", "out of range"),
    ("0 22-2 * * * x", "ends before it starts"),
    ("@manually x", "dkron"),
    ("* * * * *", "no command"), ("@daily #!x", "no command"), ("hello", "expected either"),
    ("0\u{A0}1 * * * x", "U+00A0"), ("export A=1", "export"), ("A='b", "quote"),
    ("@daily a\0", "UTF-8"),
  ])
  func refusals(_ line: String, _ reason: String) {
    let result = Import(crontab: "@daily a\n\(line)\n@daily b")
    #expect(result.all.map(\.command) == ["a", "b"])
    #expect(result.says("tab, line 2: not imported") && result.says(reason), "\(result.warnings)")
  }

  @Test(arguments: [
    ("@daily date +%F", "% ends"), ("@daily a &>b", "requires bash"),
    ("@daily [ -e a ] && b", "failed"),
    ("@daily root a", "--format system"), ("PATH=$PATH:/a", "not expanded"), ("# a", "no jobs"),
    ("0 0 * * 1#2 a", "misinterprets"), ("0 0 * * sat-sun a", "misinterprets"),
    ("MAILTO=a@@b", "not a valid email address"),
    ("PGPASSWORD=hunter22", "secret set"), ("@daily a --password=hunter22", "secret set"),
    ("@daily a", "PATH get /usr/bin:/bin"), (#"@daily a '\\b'"#, "becomes a single backslash"),
    ("#!/bin/sh\nset -e\nlogrotate a", "tab: not imported: this file is a program"),
    ("CRON_TZ=Mars\n@daily a", "unknown time zone"),
    ("SHELL=bash\n@daily a", "'bash' is not an absolute path"),
  ])
  func warnings(_ text: String, _ expected: String) {
    let result = Import(crontab: text)
    #expect(result.says(expected) && !result.says("hunter22"), "\(result.warnings)")
  }

  @Test func variablesHoldForTheLinesBelow() {
    let lines = [
      "TZ=Asia/Tokyo", "@daily a", "MAILTO=a@b.org, c@d.org", "CRON_TZ=Asia/Tokyo", "# Rotates",
      "@daily b",
      "MAILTO=\"\"", "RANDOM_DELAY=5", "@daily c",
    ]
    let result = Import(crontab: lines.joined(separator: "\n"))
    #expect(result.all.map(\.zone) == ["Europe/Berlin", "Asia/Tokyo", "Asia/Tokyo"])
    #expect(result.all.map { $0.notify?.to } == [["ada"], ["a@b.org", "c@d.org"], nil])
    #expect(result.all.map(\.description) == ["", "Rotates", ""])
    #expect(result.jobs.map { $0.schedules.first?.spread } == [nil, nil, .minutes(5)])
  }

  @Test(
    arguments: [
      ("", [], ["ada"], true), ("MAILTO=root", [], ["root"], true), ("MAILTO=\"\"", [], [], false),
      ("MAILTO=root", ["a@b.org"], ["a@b.org"], true), ("MAILTO=root", ["pager"], ["pager"], false),
      ("MAILTO=\"\"", ["a@b.org"], ["a@b.org"], false),
    ] as [(String, [String], [String], Bool)])
  func outputIsMailedAsUnderCron(_ mailTo: String, _ flag: [String], _ to: [String], _ output: Bool)
  {
    let job = Import(crontab: mailTo + "\n@daily a") { $0.recipients = flag }.all.first
    #expect(job?.notify == (to.isEmpty ? nil : NotifyPolicy(to: to, on: output ? [.output] : [])))
    #expect(job?.keepBackground == true && job?.waitForBackground == false)
  }

  @Test(arguments: [
    (CronFlavor.debian, #"a \b \"#, "/bin"), (.ubuntu, #"a \b \"#, "/snap/bin"),
    (.cronie, #"a \\b \\"#, "/sbin"),
  ])
  func theFlavorDecidesPathAndBackslashes(_ flavor: CronFlavor, _ command: String, _ last: String) {
    let result = Import(crontab: #"@daily a \\b \\%c"#) {
      ($0.flavor, $0.flavorReason) = (flavor, nil)
    }
    #expect(result.all.first?.command == command && result.all.first?.input == "c\n")
    #expect(result.all.first?.environment.first?.value.hasSuffix(":" + last) == true)
    #expect(!result.says("--cron"))
  }

  @Test func flavorsAreRecognized() {
    let releases = [
      "ID=debian", "ID=linuxmint\nID_LIKE=\"ubuntu debian\"", "ID_LIKE=\"rhel centos\"", "ID=a",
    ]
    #expect(
      releases.map { CronFlavor(osRelease: Bytes($0.utf8)) } == [.debian, .ubuntu, .cronie, nil])
    #expect(CronFlavor(crontab: [], path: "/var/spool/cron/ada") == .cronie)
    #expect(CronFlavor(crontab: [], path: "/var/spool/cron/crontabs/ada") == nil)
  }

  @Test(arguments: [
    "mysqldump -uroot -pwinter shop", "curl -u bob:winter https://example.org/",
    "sshpass -p winter scp a b",
    "curl -fsu bob:winter a", "curl --user=bob:winter a", "wget --password winter a",
    "psql postgres://bob:winter@db/shop", "PGPASSWORD=winter pg_dump", "mysqladmin password winter",
    "ssh db 'mariadb -pwinter shop'", "a $(mysql -p'winter' -e b)", "redis-cli -a winter save",
    "smbclient //a/b -U bob\\%winter", "lftp -u bob,winter a", "htpasswd -b a bob winter",
    "openssl enc -pass pass:winter", "sqlplus bob/winter", "docker exec db mysqldump -pwinter",
    "a --pass winter",
  ])
  func aPasswordGetsAWarningAndStaysOutOfTheName(_ command: String) {
    let result = Import(crontab: "@daily " + command)
    #expect(
      result.says("seems to contain a password") && !result.says("winter"), "\(result.warnings)")
    #expect(result.all.count == 1 && !result.all[0].name.contains("winter"))
  }

  @Test(arguments: [
    "mysqldump -p shop", "mysql -p\"$PW\"", "mysql -p$(cat /etc/a)", "mkdir -p a", "curl -u bob a",
    "sshpass -f a ssh -p 22 b", "find /var/lib/mysql -print", "pg_dump --no-password shop",
    "docker run -p 80:80 a", "a --password-file /etc/b",
  ])
  func similarOptionsGetNoWarning(_ command: String) {
    #expect(!Import(crontab: "@daily " + command).says("contain a password"))
  }

  @Test func filesAsPeopleSaveThem() {
    let text = "A=é\r\n@daily a\r\n"
    let wide: Bytes = text.utf16.flatMap { [UInt8($0), 0] }
    let files: [Bytes] = [
      Bytes(("\u{FEFF}" + text).utf8), [0xFF, 0xFE] + wide, [0x23, 0xE9, 10] + Bytes(text.utf8),
      Bytes("A=é\r@daily a".utf8),
    ]
    for file in files {
      var result = Import(host: "db1")
      result.read(crontab: file, path: "tab", format: .user(owner: "ada"))
      #expect(result.all == Import(crontab: "A=é\n@daily a").all)
    }
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func everyDamagedLineIsImportedOrNamed(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let marks = Array("*/-,~%\\\"' \t@09LHW?;&$\0é\u{301}".unicodeScalars)
    for _ in 0..<500 {
      var line = Array("1-9/2 */3 1,15 jan mon-fri root a\\%b%c".unicodeScalars)
      for _ in 0...random.below(4) {
        line[Int(random.below(UInt64(line.count)))] = marks[Int(random.below(UInt64(marks.count)))]
      }
      let result = Import(crontab: String(String.UnicodeScalarView(line)), .system)
      #expect(result.jobs.count == (result.says("line 1: not imported") ? 0 : 1), "\(line)")
    }
  }

  @Test func dateThatNeverOccursSwitchesALineOff() {
    let result = Import(crontab: "@daily a\n0 0 31 2 * b")
    #expect(result.all.map(\.command) == ["a"] && result.skippedCount == 0)
    #expect(result.says("line 2: the line is switched off"))
  }

  @Test func lineThatYieldsToAnacronIsNamed() {
    let line = "25 6 * * * test -x /usr/sbin/anacron || run-parts --report /etc/cron.daily"
    #expect(Import(crontab: line).says("succeeds without doing anything"))
  }

  @Test(arguments: [
    ("@daily a &", true, "still mailed"), ("@daily (a >log &) # b", true, "still mailed"),
    ("@daily a >log 2>&1 & b &", true, "still mailed"),
    ("@daily a >>log 2>&1 &", false, "succeeds at once"),
    ("@reboot a &", false, "output is lost"), ("@hourly pgrep a || a &", false, "output is lost"),
    ("@daily a 2>&1 && b |& c 'd &' \\& # &", false, ""),
  ])
  func runWaitsForTheOutputOfABackgroundCommand(_ line: String, _ waits: Bool, _ warning: String) {
    let result = Import(crontab: line)
    #expect(result.all.map { [$0.waitForBackground, $0.keepBackground] } == [[waits, !waits]])
    #expect(warning.isEmpty ? !result.says("background") : result.says(warning))
  }
}

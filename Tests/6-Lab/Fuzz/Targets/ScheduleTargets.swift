import Cron
import JobImport
import Messages
import Units

extension FuzzTarget {
  private static let cronWords = tokens(
    "* ? , - / # L W LW H H(0-9) ~ 0 5 30 jan feb DEC sun FRI @daily @yearly @every @reboot P T D M s h d"
  )

  static func cron() throws -> FuzzTarget {
    let zones = try ["Europe-Berlin", "Australia-Lord_Howe", "Pacific-Apia"].map {
      try Zone(tzif: Fuzz.contents(of: "Tests/2-Core/CronTests/Zones/\($0).tzif"))
    }
    // Shortly before these zones change their clocks.
    let starts: [Int64] = [1_806_190_000, 1_824_935_000, 1_806_760_000, 1_325_230_000]
    let seeds = utf8(
      "*/15 2 * * *", "0 30 1-3 L-2 jan,OCT ?", "0 0 15W * *", "5 4 * * FRI#3", "0 0 29 2 *",
      "@hourly",
      "@every 1h30m")
    return FuzzTarget(seeds: seeds, words: cronWords) { input in
      let hash = Int(Hash128(of: input).low >> 1)
      let zone = zones[hash % zones.count]
      let start = Instant(seconds: starts[hash % starts.count] + Int64(hash % 9_973))
      do throws(CronError) {
        let rule = try Recurrence(parsing: input.text, spread: UInt64(hash), anchor: .epoch)
        _ = rule.preview(after: start, count: 2, in: zone).map(\.note)
        if let first = rule.next(after: start, in: zone),
          let second = rule.next(after: first, in: zone)
        {
          require(start < first && first < second, "times ascend")
          require(rule.previous(before: second, in: zone) == first, "previous undoes next")
          require(
            rule.count(after: start, through: second, in: zone) == 2, "count agrees with next")
        }
        return .accepted(rule.words.filter { !$0.isNumber })
      } catch {
        require(!error.rendered.isEmpty, "a mistake can be shown")
        return .refused(error.message)
      }
    }
  }

  static func crontabs() -> FuzzTarget {
    let seeds = utf8(
      "MAILTO=a@example.com\nPATH = \"/bin\"\n# Backup\n"
        + "*/5 1-3 * jan sun root tar c /x >/dev/null 2>&1\n",
      "CRON_TZ=UTC\n@reboot root cd / && flock -n /l run\n"
        + "0 0 1,15 * 1-7/2 root mail -s 'a\\%b' x%one%two\n"
    )
    let words = tokens(
      #"% \ " ' = $ ` ; | && ( ) SHELL HOME TZ RANDOM_DELAY PASSWORD run-parts nice env"#)
    return FuzzTarget(seeds: seeds, words: cronWords + words) { input in
      var result = Import(ImportOptions())
      result.read(
        crontab: input, path: "/etc/cron.d/a",
        format: input.count % 2 == 0 ? .system : .user(owner: "a"))
      return verdict(&result)
    }
  }

  /// An input is both the timer and its service.
  static func timers() -> FuzzTarget {
    let service = """
      [Service]
      Environment="A=b c" D=%i
      ExecStart=-/bin/run ${A} $D '\\x41' \\
       %n
      TimeoutStartSec=1h 5min
      MemoryMax=2G
      CPUQuota=20%

      """
    let seeds = utf8(
      "[Timer]\nOnCalendar=Mon..Fri *-1,6-1..20/2 2:0/15:30 UTC\nRandomizedDelaySec=1.5h\n"
        + service,
      "[Timer]\nOnBootSec=5min\nOnUnitActiveSec=2d\nOnCalendar=*-02~03\nPersistent=true\n" + service
    )
    let words = tokens(
      #"""
      * .. , - / ~ : = % %I %h \ \u \7 " ' $ ; @ + weekly Sun infinity y us T Unit User Nice
      TasksMax UMask
      ExecStartPre EnvironmentFile WorkingDirectory RuntimeMaxSec RestartSec LimitNOFILE SuccessExitStatus
      """#)
    return FuzzTarget(seeds: seeds, words: words) { input in
      var result = Import(ImportOptions())
      let folders = UnitFolders(["/units"], names: { _ in [] }, contents: { _ in input })
      try result.read(timer: "a@b.timer", in: folders, owner: nil)
      return verdict(&result)
    }
  }

  private static func verdict(_ result: inout Import) -> Verdict {
    result.assignNames()
    require(Set(result.jobs.map(\.job.name)).count == result.jobs.count, "names are unique")
    for imported in result.jobs {
      require((try? Job(decoding: imported.job.encoded())) != nil, "a node can decode the job")
      for schedule in imported.schedules {
        guard case .cron(let text) = schedule.timing else { continue }
        require((try? Recurrence(parsing: text, anchor: .epoch)) != nil, "'\(text)' is a schedule")
      }
    }
    let sizes = ImportManifest.manifests(of: result.jobs).map(\.encoded.utf8.count)
    return result.jobs.isEmpty ? .refused(result.warnings.first ?? "") : .accepted("\(sizes)")
  }
}

import Messages
public import Units

/// A directory such as `/etc/cron.daily`, which holds scripts for run-parts(8) rather than
/// crontabs.
public enum PeriodicFolder: String, Sendable, CaseIterable {
  case hourly, daily, weekly, monthly, yearly

  public init?(path: String) {
    guard let found = Self.allCases.first(where: { $0.name == path.fileName }) else { return nil }
    self = found
  }

  public var name: String { "cron.\(rawValue)" }

  /// The times in Debian's `/etc/crontab`. That file has no line for the yearly directory.
  fileprivate var defaultTimes: String {
    switch self {
    case .hourly: "17 * * * *"
    case .daily: "25 6 * * *"
    case .weekly: "47 6 * * 7"
    case .monthly: "52 6 1 * *"
    case .yearly: "0 7 1 1 *"
    }
  }

  fileprivate func isRun(by command: String) -> Bool {
    command.contains("run-parts") && command.contains(name)
  }
}

extension Import {
  /// Creates a job for each script.
  /// - Parameters:
  ///   - scripts: the absolute paths of the scripts.
  ///   - source: the path from which the import set is named.
  ///   - crontabs: the system's crontabs. The line that runs the directory supplies the times and
  ///     variables.
  public mutating func read(
    scripts: [String], in folder: PeriodicFolder, source: String, user: String, crontabs: [Bytes]
  ) {
    var reader = CrontabReader(path: source, format: .system, options: options)
    reader.period = folder.rawValue
    sets.insert(reader.set)
    var head = ["PATH=/usr/local/sbin:/usr/local/bin:/sbin:/bin:/usr/sbin:/usr/bin"]
    var times: String?
    for crontab in crontabs where times == nil {
      let lines = TextLines(crontab).lines.map(\.text.trimmed).filter { !$0.hasPrefix("#") }
      guard let index = lines.firstIndex(where: folder.isRun) else { continue }
      var line = lines[index]
      times = CrontabTimes.popFields(&line).joined(separator: " ")
      head += lines[..<index].filter { line in
        // `CRON_TZ=ZONE` may also begin a job's line.
        (try? CrontabVariable(line)).map { !$0.name.hasSuffix("TZ") || $0.value.words.count < 2 }
          ?? false
      }
    }
    for line in head { _ = try? reader.read(line, below: [], at: source, into: &self) }
    for script in scripts {
      guard script.fileName != "0anacron" else {
        warn("skipping \(script) because only anacron needs it")
        continue
      }
      do throws(Unimportable) {
        guard !script.contains(where: "%\\\n".contains) else {
          throw Unimportable("the path contains '%', a backslash or a line break")
        }
        let line = "\(times ?? folder.defaultTimes) \(user) \(script.shellWord)"
        for note in try reader.read(line, below: [], at: script, into: &self) {
          warn("\(script): \(note)")
        }
      } catch {
        skip(script, error.reason)
      }
    }
    guard !scripts.isEmpty else { return warn("\(source) contains no scripts") }
    let origin = times == nil ? "Debian's default" : "from the system crontab"
    warnOnce(
      """
      each script in \(folder.name) becomes a separate job with the schedule \
      '\(times ?? folder.defaultTimes)' (\(origin)); unlike with run-parts, the scripts run \
      concurrently, and you must import again after adding a script
      """)
  }

  /// Skips the new jobs with which a directory's scripts would run twice: as separate jobs, and in a job
  /// that runs the whole directory.
  mutating func skipFoldersThatRunTwice(beside others: [Job]) {
    for folder in PeriodicFolder.allCases {
      let isWhole = { (job: Job) in folder.isRun(by: job.command) }
      let isScript = { (job: Job) in job.command.contains("/\(folder.name)/") && !isWhole(job) }
      for (isNew, isOther) in [(isWhole, isScript), (isScript, isWhole)] {
        let repeats = { (one: ImportedJob) in one.match == nil && isNew(one.job) }
        guard jobs.contains(where: repeats),
          let other = (jobs.filter { $0.match?.disabled == nil }.map(\.job) + others)
            .first(where: isOther)
        else { continue }
        let reason = """
          scripts of \(folder.name) would run twice, because job \(other.name) runs them too; \
          import either the directory or the line that runs it, and disable the other's jobs
          """
        for one in jobs.filter(repeats) { skip(one.place, reason) }
        jobs.removeAll(where: repeats)
      }
    }
  }
}

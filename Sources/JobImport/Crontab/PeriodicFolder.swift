import Messages
public import Units

/// A folder such as `/etc/cron.daily`, which holds scripts for run-parts(8) rather than crontabs.
public enum PeriodicFolder: String, Sendable, CaseIterable {
  case hourly, daily, weekly, monthly, yearly

  public init?(path: String) {
    guard let found = Self.allCases.first(where: { $0.name == path.fileName }) else { return nil }
    self = found
  }

  public var name: String { "cron.\(rawValue)" }

  /// The times in Debian's `/etc/crontab`, which has no line for the yearly folder.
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
  /// Makes a job of each script.
  /// - Parameters:
  ///   - scripts: absolute paths.
  ///   - source: names the set.
  ///   - crontabs: the system's crontabs. The line that runs the folder gives the times and variables.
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
        warn("\(script) is left out, because it only serves anacron")
        continue
      }
      do throws(Unimportable) {
        guard !script.contains(where: "%\\\n".contains) else {
          throw Unimportable("its path contains '%', a backslash or a line break")
        }
        let line = "\(times ?? folder.defaultTimes) \(user) \(script.shellWord)"
        for note in try reader.read(line, below: [], at: script, into: &self) {
          warn("\(script): \(note)")
        }
      } catch {
        skip(script, error.reason)
      }
    }
    guard !scripts.isEmpty else { return warn("\(source) has no scripts") }
    let origin = times == nil ? "Debian's default" : "from the system's crontab"
    warnOnce(
      "each script of \(folder.name) becomes a job at '\(times ?? folder.defaultTimes)' (\(origin)); "
        + "unlike under run-parts, they run side by side, and a new script needs another import")
  }

  /// Warns if a folder's scripts are jobs of their own, and another job also runs the whole folder.
  mutating func warnOfFoldersThatRunTwice(beside others: [Job]) {
    let own = jobs.map(\.job).filter { $0.command.contains("cron.") }
    for folder in PeriodicFolder.allCases
    where own.contains(where: { $0.command.contains(folder.name) }) {
      let all = own + others
      guard let whole = all.first(where: { folder.isRun(by: $0.command) }),
        all.contains(where: {
          $0.command.contains("/\(folder.name)/") && !folder.isRun(by: $0.command)
        })
      else { continue }
      warn(
        "the job \(whole.name) runs all of \(folder.name), whose scripts are also jobs of their own; "
          + "disable it with 'clusterctl job disable \(whole.name)', or they run twice")
    }
  }
}

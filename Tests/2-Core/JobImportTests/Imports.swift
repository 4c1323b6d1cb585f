import JobImport
import Messages
import Units

extension Import {
  init(
    crontab text: String, _ format: CrontabFormat = .user(owner: "ada"), host: String = "db1",
    path: String = "tab", stored: [Job] = [], _ adjust: (inout ImportOptions) -> Void = { _ in }
  ) {
    self.init(host: host, adjust)
    read(crontab: Bytes((text + "\n").utf8), path: path, format: format)
    assignNames(among: stored)
  }

  /// - Parameter files: by their paths in the folders `etc` and `lib`.
  init(timer name: String, _ files: [String: String]) throws {
    self.init(host: "db1")
    let folders = UnitFolders(
      ["etc", "lib"],
      names: { folder in
        files.keys.filter { $0.hasPrefix(folder + "/") }.map {
          String($0.dropFirst(folder.count + 1))
        }
      }, contents: { files[$0].map { Bytes($0.utf8) } })
    try read(timer: name, in: folders, owner: nil)
  }

  init(timer: String = "OnCalendar=daily", service: String = "ExecStart=/bin/true") throws {
    try self.init(
      timer: "a.timer",
      ["lib/a.timer": "[Timer]\n" + timer, "lib/a.service": "[Service]\n" + service])
  }

  init(host: String, _ adjust: (inout ImportOptions) -> Void = { _ in }) {
    var options = ImportOptions()
    (options.scope, options.zone) = (host, "Europe/Berlin")
    options.isZone = { $0 == "Asia/Tokyo" }
    adjust(&options)
    self.init(options)
  }

  var all: [Job] { jobs.map(\.job) }

  func says(_ text: String) -> Bool { warnings.contains { $0.contains(text) } }
}

/// Keeps the jobs that imports have written, for tests of repeated imports.
struct ImportTarget {
  var jobs: [Job] = []
  var options = JobMerge.Options()
  private(set) var warnings = ""

  @discardableResult
  mutating func load(
    _ text: String, _ format: CrontabFormat = .user(owner: "ada"), host: String = "db1",
    path: String = "tab", schedules: [Schedule] = [], notify: [String] = []
  ) -> [JobMerge] {
    let result = Import(crontab: text, format, host: host, path: path, stored: jobs) {
      ($0.placement, $0.recipients) = (Placement(required: "host = \(host)"), notify)
    }
    warnings = result.warnings.joined(separator: "\n")
    let merges = result.jobs.map {
      JobMerge($0, of: result, schedules: schedules, options: options)
    }
    for merge in merges {
      jobs.removeAll { $0.name == merge.job.name }
      jobs.append(merge.job)
    }
    return merges
  }
}

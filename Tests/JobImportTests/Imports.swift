import JobImport
import Messages
import Units

extension Import {
  init(
    crontab text: String, _ format: CrontabFormat = .user(owner: "ada"), host: String = "db1",
    path: String = "tab", stored: [Job] = []
  ) {
    self.init(host: host)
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

  init(host: String) {
    var options = ImportOptions()
    (options.scope, options.zone) = (host, "Europe/Berlin")
    options.isZone = { $0 == "Asia/Tokyo" }
    self.init(options)
  }

  var all: [Job] { jobs.map(\.job) }

  func says(_ text: String) -> Bool { warnings.contains { $0.contains(text) } }
}

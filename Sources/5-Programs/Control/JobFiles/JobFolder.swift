internal import CLinux
internal import Glibc
internal import Messages
internal import Sandbox

/// Finds the job files in a directory and its subdirectories. An entry that cannot be examined is an
/// error, because `--prune` would delete the jobs in it.
struct JobFolder {
  static let maxEntries = 100_000
  private static let maxNamed = 20

  private enum SkipReason: String, CaseIterable {
    case otherName = "the name does not end in .yaml, .yml or .json"
    case hidden = "the name starts with a dot"
    case link = "links to directories are not followed"
    case special = "only regular files are read"
    case module = "modules are deployed with 'clusterctl module apply'"
  }

  private(set) var files: [String] = []
  private var skipped: [SkipReason: [String]] = [:]
  private var entries = 0

  init(_ path: String) throws(Problem) { try walk(path.hasSuffix("/") ? path : path + "/") }

  /// One line for each reason why entries were skipped.
  var notes: [String] {
    SkipReason.allCases.compactMap { reason in
      skipped[reason].map { "skipped because \(reason.rawValue): \(Self.list($0))" }
    }
  }

  /// Refuses to prune a job whose file still exists, but in a directory that has become a module.
  func checkSkippedModules(forPruned names: Set<String>) throws {
    for module in skipped[.module] ?? [] {
      for path in try JobFolder(module).files {
        guard let job = (try? JobFile.read([path]))?.first(where: { names.contains($0.job.name) })
        else { continue }
        throw job.source.problem(
          "--prune would delete job \(job.job.name), because \(module) is skipped as a module",
          hint: "move the job file out of the module's directory, or delete it")
      }
    }
  }

  /// Joins the first names, and counts the others.
  static func list(_ names: [String]) -> String {
    names.prefix(maxNamed).map { LogText.printable($0) }.joined(separator: ", ")
      + (names.count > maxNamed ? " and \(names.count - maxNamed) more" : "")
  }

  private mutating func walk(_ folder: String) throws(Problem) {
    for name in try Folder.names(in: folder) where name != ".git" {
      let path = folder + name
      entries += 1
      guard entries <= Self.maxEntries else {
        throw Problem(
          "found more than \(Self.maxEntries) files and directories, at \(path)",
          hint: "specify the directory that contains only the job files", status: .data)
      }
      if let reason = try Self.reasonToSkip(name, at: path) {
        skipped[reason, default: []].append(path)
      } else if HostFiles.isDirectory(path) {
        try walk(path + "/")
      } else {
        files.append(path)
      }
    }
  }

  private static func reasonToSkip(_ name: String, at path: String) throws(Problem) -> SkipReason? {
    if name.hasPrefix(".") { return .hidden }
    if try kind(of: path, followsLinks: false) == S_IFDIR { return isModule(path) ? .module : nil }
    if HostFiles.isDirectory(path) { return .link }
    if FileFormat(ofName: name) == nil { return .otherName }
    return try kind(of: path, followsLinks: true) == S_IFREG ? nil : .special
  }

  private static func kind(of path: String, followsLinks: Bool) throws(Problem) -> mode_t {
    var info = carillon_file_t()
    guard unsafe carillon_file(path, followsLinks, &info) == 0 else {
      let reason = unsafe String(cString: strerror(errno))
      throw Problem(
        "cannot access \(path): \(reason)",
        hint:
          "check its permissions, that its name is valid UTF-8, and that it is not a broken link",
        status: .data)
    }
    return info.mode & S_IFMT
  }

  /// The file's name is not enough, because a job may be called `module`.
  private static func isModule(_ folder: String) -> Bool {
    ModuleManifest.fileNames(in: folder).contains { name in
      guard let text = try? JSONFile.text("\(folder)/\(name)", limit: 1 << 20) else { return false }
      return (try? FileObject.documents(file: name, text: text))?.first?["capabilities"] != nil
    }
  }
}

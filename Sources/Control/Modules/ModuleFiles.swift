internal import CLinux
internal import Glibc

/// Chooses the files of a module's folder. Names that begin with a dot are left out unless they are
/// asked for, since they often hold secrets or a repository.
struct ModuleFiles {
  static let maxCount = 10_000

  /// Sorted by path.
  private(set) var packed: [(path: String, isExecutable: Bool)] = []
  /// A folder ends with a slash.
  private(set) var omitted: [String] = []
  private let root: String
  private let included: [String]

  /// - Throws: for what is neither a plain file nor a folder, and for an included path without files.
  init(in root: String, including included: [String]) throws(Problem) {
    self.root = root
    self.included = included.map {
      $0.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    }
    try walk("")
    packed.sort { $0.path < $1.path }
    for (typed, path) in zip(included, self.included)
    where !packed.contains(where: { ModuleFiles.path($0.path, isIn: path) }) {
      throw Problem(
        "--include \(typed): \(root) has no such file",
        hint: "give its path from the module's folder, as in .env or config/.npmrc",
        status: .missing)
    }
  }

  var omissionNotice: String? {
    guard !omitted.isEmpty else { return nil }
    // Those near the top are the author's; packages bring many more.
    let named = omitted.sorted {
      ($0.dropLast().count { $0 == "/" }, $0) < ($1.dropLast().count { $0 == "/" }, $1)
    }
    let more = named.count > 20 ? " and \(named.count - 20) more" : ""
    return "left out: \(named.prefix(20).joined(separator: ", "))\(more) "
      + "(names that begin with a dot; 'module apply --include PATH' uploads one)"
  }

  private static func path(_ path: String, isIn other: String) -> Bool {
    path == other || path.hasPrefix(other + "/")
  }

  /// Of a hidden folder that lies on the way to an included path, only that path is taken.
  private func takes(_ path: String) -> Bool {
    if included.contains(where: { ModuleFiles.path($0, isIn: path) }) { return true }
    let base = included.filter { ModuleFiles.path(path, isIn: $0) }.map(\.count).max() ?? 0
    return !path.dropFirst(base).split(separator: "/").contains { $0.hasPrefix(".") }
  }

  private mutating func walk(_ folder: String) throws(Problem) {
    let index = folder.isEmpty ? root : "\(root)/\(folder)"
    for name in try Folder.names(in: index, hint: "give the folder that holds module.json")
    where name != "__pycache__" {
      let path = folder.isEmpty ? name : "\(folder)/\(name)"
      var info = carillon_file_t()
      let error = unsafe carillon_file("\(root)/\(path)", false, &info) == 0 ? 0 : errno
      guard takes(path) else {
        omitted.append(info.mode & S_IFMT == S_IFDIR ? path + "/" : path)
        continue
      }
      guard error == 0 else {
        // A name that is not UTF-8 changes when it is decoded, and no file has the changed name.
        throw Problem(
          "\(index)/\(name) cannot be looked at: \(unsafe String(cString: strerror(error)))",
          hint: "names in a module are UTF-8: rename it", status: .data)
      }
      switch info.mode & S_IFMT {
      case S_IFDIR: try walk(path)
      case S_IFREG:
        packed.append((path, info.mode & S_IXUSR != 0))
        guard packed.count <= ModuleFiles.maxCount else {
          throw Problem("\(root) holds more than \(ModuleFiles.maxCount) files", status: .data)
        }
      default:
        throw Problem(
          "\(index)/\(name) is neither a plain file nor a folder",
          hint: "links are not followed: copy the file", status: .data)
      }
    }
  }
}

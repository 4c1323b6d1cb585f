internal import CLinux
internal import Glibc

/// Selects the files of a module's directory. Names that start with a dot are omitted unless they
/// are explicitly included, because they often hold secrets or a repository.
struct ModuleFiles {
  static let maxCount = 10_000

  /// The files to pack, sorted by path.
  private(set) var packed: [(path: String, isExecutable: Bool)] = []
  /// The paths that were omitted. Directories end with a slash.
  private(set) var omitted: [String] = []
  private let root: String
  private let included: [String]

  /// - Throws: If an entry is neither a regular file nor a directory, or if an included path
  ///   matches no files.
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
        "--include \(typed): no such file in \(root)",
        hint: "give a path relative to the module's directory, such as .env or config/.npmrc",
        status: .missing)
    }
  }

  var omissionNotice: String? {
    guard !omitted.isEmpty else { return nil }
    // List shallow paths first: they are usually the author's, while dependencies add many deeper
    // ones.
    let named = omitted.sorted {
      ($0.dropLast().count { $0 == "/" }, $0) < ($1.dropLast().count { $0 == "/" }, $1)
    }
    let more = named.count > 20 ? " and \(named.count - 20) more" : ""
    return """
      skipped because the name starts with a dot: \
      \(named.prefix(20).joined(separator: ", "))\(more) (to upload one, use 'module apply \
      --include PATH')
      """
  }

  private static func path(_ path: String, isIn other: String) -> Bool {
    path == other || path.hasPrefix(other + "/")
  }

  /// Whether to pack or enter a path. In a hidden directory that leads to an included path, only
  /// that path is packed.
  private func takes(_ path: String) -> Bool {
    if included.contains(where: { ModuleFiles.path($0, isIn: path) }) { return true }
    let base = included.filter { ModuleFiles.path(path, isIn: $0) }.map(\.count).max() ?? 0
    return !path.dropFirst(base).split(separator: "/").contains { $0.hasPrefix(".") }
  }

  private mutating func walk(_ folder: String) throws(Problem) {
    let index = folder.isEmpty ? root : "\(root)/\(folder)"
    for name in try Folder.names(
      in: index, hint: "specify the directory that contains the manifest")
    where name != "__pycache__" {
      let path = folder.isEmpty ? name : "\(folder)/\(name)"
      var info = carillon_file_t()
      let error = unsafe carillon_file("\(root)/\(path)", false, &info) == 0 ? 0 : errno
      guard takes(path) else {
        omitted.append(info.mode & S_IFMT == S_IFDIR ? path + "/" : path)
        continue
      }
      guard error == 0 else {
        // A name that is not valid UTF-8 is altered by decoding, so no file has the decoded name.
        throw Problem(
          "cannot access \(index)/\(name): \(unsafe String(cString: strerror(error)))",
          hint: "file names in a module must be valid UTF-8; rename the file", status: .data)
      }
      switch info.mode & S_IFMT {
      case S_IFDIR: try walk(path)
      case S_IFREG:
        packed.append((path, info.mode & S_IXUSR != 0))
        guard packed.count <= ModuleFiles.maxCount else {
          throw Problem("\(root) contains more than \(ModuleFiles.maxCount) files", status: .data)
        }
      default:
        throw Problem(
          "\(index)/\(name) is neither a regular file nor a directory",
          hint: "symbolic links are not followed; copy the file instead", status: .data)
      }
    }
  }
}

import Sandbox
import Synchronization
import Units

/// Keeps one copy of the launchers, with Python's byte code, for all attempts of a worker.
///
/// Handlers see the directory read-only. On a host that cannot enforce that, a job could change it, so
/// each use compares it with a hash in memory and restores it from memory. The functions block.
public final class LauncherStore: Sendable {
  private struct Contents {
    /// The files, by their paths in the directory.
    var files = Launcher.callingFiles
    /// The metadata hash after the last write. It covers the change times, which no job can set.
    var written: Hash128?
    /// The interpreter that made the byte code.
    var python: Hash128?
  }

  private static let cache = "__pycache__"

  public let directory: String
  private let contents = Mutex(Contents())

  public init(directory: String) { self.directory = directory }

  /// Writes the files unless they are already there and unchanged.
  public func prepare() throws {
    try contents.withLock { contents in
      if let written = contents.written, FileTree(directory)?.metadataHash == written { return }
      try restore(contents.files)
      contents.written = FileTree(directory)?.metadataHash
    }
  }

  /// Compiles the byte code if the `python3` in `path` is new. Without byte code, Python is only slower.
  public func compileByteCode(path: String) {
    guard let python = HostProgram("python3", in: path),
      contents.withLock({ $0.python }) != python.identity,
      let answer = HostProgram.run(
        [python.path] + Launcher.byteCodeArguments, environment: ["PATH=\(path)"],
        within: .seconds(30)),
      answer.status == 0
    else { return }
    var files = Launcher.callingFiles
    for words in answer.output.utf8.split(separator: 10).map({ $0.split(separator: 32) }) {
      guard words.count == 2, let name = String(words[0]), name.hasSuffix(".pyc"),
        !name.contains("/")
      else { continue }
      let digits: Bytes = words[1].map { ($0 & 15) + ($0 >> 6) * 9 }
      files["\(LauncherStore.cache)/\(name)"] = stride(from: 1, to: digits.count, by: 2).map {
        digits[$0 - 1] << 4 | digits[$0]
      }
    }
    contents.withLock { [files] in $0 = Contents(files: files, python: python.identity) }
  }

  /// Replaces each file atomically, because running attempts import some of them late.
  private func restore(_ files: [String: Bytes]) throws {
    for prefix in ["", LauncherStore.cache + "/"] {
      let folder = String("\(directory)/\(prefix)".dropLast())
      if HostFiles.isLink(folder) || !HostFiles.isDirectory(folder) { try HostFiles.remove(folder) }
      try HostFiles.makeDirectories(folder)
      try HostFiles.setMode(folder, 0o755)
      for name in HostFiles.names(in: folder) where prefix + name != LauncherStore.cache {
        if files[prefix + name] != nil, HostFiles.isFile("\(folder)/\(name)") { continue }
        try ScratchSpace.remove(name, in: folder)
      }
    }
    for (name, bytes) in files {
      try HostFiles.write(bytes, to: directory + "/.new", mode: 0o444)
      try HostFiles.rename(directory + "/.new", to: "\(directory)/\(name)")
    }
  }
}

import Foundation

/// The repository that contains these tests.
struct Tree {
  /// A file's text, with its path relative to the root.
  struct File {
    let path: String
    let text: String

    /// `Sources/2-Core/Raft/Log/HeaderLog.swift` → `Raft`.
    var target: String {
      let parts = path.split(separator: "/")
      let index = path.hasPrefix("Tests/TidyTests/") ? 1 : 2
      return parts.count > index + 1 ? String(parts[index]) : ""
    }
    var isTest: Bool { path.hasPrefix("Tests/") }
    var lines: [Substring] { text.split(separator: "\n", omittingEmptySubsequences: false) }
  }

  static let root = URL(filePath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()

  /// Every Swift file under Sources and Tests, in order of path.
  static let files: [File] = ["Sources", "Tests"].flatMap(paths).filter { $0.hasSuffix(".swift") }
    .compactMap { path in (try? read(path)).map { File(path: path, text: $0) } }

  /// The paths of everything below a folder, in order.
  static func paths(in folder: String) -> [String] {
    let names = FileManager.default.enumerator(atPath: root.appending(path: folder).path)
    return (names?.compactMap { $0 as? String } ?? []).sorted().map { "\(folder)/\($0)" }
  }

  static func read(_ path: String) throws -> String {
    try String(contentsOf: root.appending(path: path), encoding: .utf8)
  }
}

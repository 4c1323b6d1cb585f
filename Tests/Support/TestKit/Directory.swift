import Foundation
import Glibc

/// Directories with everything in them.
package enum Directory {
  /// The names in a directory, sorted; empty if it does not exist.
  package static func names(_ path: String) -> [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).sorted()
  }

  /// Removes a file, or a directory with everything in it. Links are removed, not followed.
  package static func remove(_ path: String) {
    guard unsafe unlink(path) != 0, errno == EISDIR else { return }
    for name in names(path) { remove(path + "/" + name) }
    _ = unsafe rmdir(path)
  }

  /// Copies a directory as it is, which is what a kill at this moment would leave.
  package static func copy(_ source: String, to target: String) throws {
    try FileManager.default.createDirectory(atPath: target, withIntermediateDirectories: true)
    for name in names(source) {
      let (from, to) = (source + "/" + name, target + "/" + name)
      if isDirectory(from) {
        try copy(from, to: to)
      } else if let bytes = FileManager.default.contents(atPath: from) {
        // A file that was renamed since the directory was listed is left out.
        try bytes.write(to: URL(filePath: to))
      }
    }
  }

  private static func isDirectory(_ path: String) -> Bool {
    let attributes = try? FileManager.default.attributesOfItem(atPath: path)
    return attributes?[.type] as? FileAttributeType == .typeDirectory
  }
}

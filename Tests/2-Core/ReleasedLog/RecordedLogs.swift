import Foundation
import Units

/// The logs in the repository, which the releases recorded.
public enum RecordedLogs {
  private static let folder = URL(filePath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().appending(path: "ReleasedLogTests/Released")

  public static let names: [String] = {
    let found = try? FileManager.default.subpathsOfDirectory(atPath: folder.path)
    return (found ?? []).filter { $0.hasSuffix(".log") }.sorted()
  }()

  /// The logs of each release are in a folder of that name, except those of the first.
  public static func names(of release: String) -> [String] {
    names.filter { release == "0.1.0" ? !$0.contains("/") : $0.hasPrefix("\(release)/") }
  }

  public static func read(_ name: String) throws -> ReleasedLog {
    try ReleasedLog(Bytes(Data(contentsOf: folder.appending(path: name))))
  }
}

import Foundation
public import Units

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

  /// Returns the `Trace` of a log's entries before machine version 12, or nil if it has none.
  public static func trace(of name: String) -> Bytes? { file(name, "trace") }

  /// Returns the records with which a log reached machine version 12, or nil if it began there or never
  /// got there. In the file, each key and each value follows its length, a little-endian u32.
  public static func start(of name: String) -> [Bytes: Bytes]? {
    guard var reader = file(name, "start").map({ ByteReader($0) }) else { return nil }
    func next() -> Bytes? {
      reader.littleEndian(UInt32.self).flatMap { reader.take(Int($0)) }.map { Bytes($0) }
    }
    var records: [Bytes: Bytes] = [:]
    while let key = next() { records[key] = next() }
    return records
  }

  private static func file(_ log: String, _ suffix: String) -> Bytes? {
    let url = folder.appending(path: log).deletingPathExtension().appendingPathExtension(suffix)
    return (try? Data(contentsOf: url)).map { Bytes($0) }
  }
}

public import Cron
import Files

/// Reads the system's time zone data into one bundle, for a new cluster or an update.
public enum ZoneFiles {
  /// Why the zone data could not be read.
  public struct Unreadable: Error, Hashable, Sendable, CustomStringConvertible {
    public var description: String
  }

  /// Reads every zone below the directory. Systems lay out their indexes differently, so the files
  /// themselves are examined, and those that are not TZif files are skipped.
  public static func bundle(_ directory: String) -> Result<ZoneBundle, Unreadable> {
    var names: [String] = []
    walk(directory, "", depth: 0, &names)
    names.sort()
    var zones: [(name: String, tzif: [UInt8])] = []
    for name in names {
      guard zones.count < ZoneBundle.nameLimit else { break }
      guard let bytes = Files.readRegular(directory + "/" + name, limit: 64 << 10),
        bytes.count > 44,
        bytes.prefix(4).elementsEqual("TZif".utf8)
      else { continue }
      zones.append((name, bytes))
    }
    guard !zones.isEmpty else {
      return .failure(
        Unreadable(
          description:
            """
            no time zone data found in \(directory): install tzdata, or specify the directory \
            that contains it
            """))
    }
    let index = Files.readRegular(directory + "/tzdata.zi", limit: 1 << 20) ?? []
    addLinks(index, to: &zones)
    do {
      return .success(try ZoneBundle(release: release(index), zones: zones))
    } catch {
      return .failure(
        Unreadable(description: "invalid time zone data in \(directory): \(error.message)"))
    }
  }

  /// The release of the data in the directory, as `bundle` reports it. Nil if the directory has no
  /// zones.
  static func release(in directory: String) -> String? {
    if let index = Files.readRegular(directory + "/tzdata.zi", limit: 1 << 20) {
      return release(index)
    }
    return Files.names(in: directory).isEmpty ? nil : ""
  }

  /// Systems use these names for copies with other leap seconds or POSIX rules.
  private static let skippedNames: Set<String> = ["posix", "right", "posixrules", "localtime"]

  private static func walk(
    _ directory: String, _ prefix: String, depth: Int, _ names: inout [String]
  ) {
    guard depth < 4 else { return }
    for name in Files.names(in: directory + "/" + prefix) {
      guard !name.hasPrefix("."), !name.contains("."), !skippedNames.contains(name) else {
        continue
      }
      let path = prefix.isEmpty ? name : prefix + "/" + name
      if Files.isRealDirectory(directory + "/" + path) {
        walk(directory, path, depth: depth + 1, &names)
      } else {
        names.append(path)
      }
    }
  }

  /// Adds old names such as `US/Pacific`. Not every system has files for them (Debian has them in
  /// `tzdata-legacy`), but `tzdata.zi` lists them: `L America/Los_Angeles US/Pacific`.
  private static func addLinks(_ index: [UInt8], to zones: inout [(name: String, tzif: [UInt8])]) {
    var known = Dictionary(zones.map { ($0.name, $0.tzif) }) { first, _ in first }
    for line in index.split(separator: UInt8(ascii: "\n")) where line.starts(with: "L ".utf8) {
      let words = line.split(separator: UInt8(ascii: " ")).map {
        String(decoding: $0, as: UTF8.self)
      }
      guard words.count == 3, known[words[2]] == nil, let tzif = known[words[1]],
        zones.count < ZoneBundle.nameLimit
      else { continue }
      known[words[2]] = tzif
      zones.append((words[2], tzif))
    }
  }

  /// Reads the release from the first line of `tzdata.zi`, such as `# version 2025b`. Returns an
  /// empty string if there is no such line.
  private static func release(_ index: [UInt8]) -> String {
    let line = String(decoding: index.prefix { $0 != UInt8(ascii: "\n") }.prefix(80), as: UTF8.self)
    let prefix = "# version "
    return line.hasPrefix(prefix) ? String(line.dropFirst(prefix.count)) : ""
  }
}

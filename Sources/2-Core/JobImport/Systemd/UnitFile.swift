public import Units

/// The directories that are searched for units and their drop-ins.
public struct UnitFolders {
  /// The search path. The first directory that contains a file takes precedence.
  let paths: [String]
  let names: (_ folder: String) throws -> [String]
  let contents: (_ path: String) throws -> Bytes?

  /// `names` and `contents` must return nothing for a missing path, and throw for an unreadable
  /// one.
  public init(
    _ paths: [String], names: @escaping (String) throws -> [String],
    contents: @escaping (String) throws -> Bytes?
  ) {
    (self.paths, self.names, self.contents) = (paths, names, contents)
  }
}

/// The parts of a unit name, such as `backup@db.timer`.
struct UnitName {
  let full: String
  let kind: String
  let stem: String
  let prefix: String
  let instance: String?

  init(_ name: String) {
    let parts = name.parts(".")
    (full, kind, stem) = (name, parts.last ?? "", parts.dropLast().joined(separator: "."))
    (prefix, instance) = (stem.parts("@")[0], stem.cut(at: "@")?.1)
  }

  var files: [String] { instance == nil ? [full] : [full, "\(prefix)@.\(kind)"] }

  /// The names of the unit's drop-in directories, the most specific first.
  var dropInFolders: [String] {
    let words = prefix.parts("-")
    let groups = (1..<words.count).reversed().map {
      words[..<$0].joined(separator: "-") + "-.\(kind)"
    }
    return (files + groups).map { $0 + ".d" }
  }
}

/// The settings of a unit and its drop-ins (systemd.syntax(7)). It tracks which settings have been
/// read, so that the others can be reported.
struct UnitFile {
  let name: UnitName
  private var settings: [String: [(order: Int, value: String)]] = [:]
  private var count = 0
  private var read: Set<String> = []

  init(_ unit: String, in folders: UnitFolders) throws {
    name = UnitName(unit)
    var main: (path: String, bytes: Bytes)?
    for path in name.files.flatMap({ file in folders.paths.map { "\($0)/\(file)" } })
    where main == nil {
      main = try folders.contents(path).map { (path, $0) }
    }
    guard let main else {
      throw Unimportable(
        """
        \(unit) not found in \(folders.paths.joined(separator: ", ")); specify its directory \
        with --unit-path
        """
      )
    }
    guard !main.bytes.isEmpty else { throw Unimportable("\(main.path) is masked or empty") }
    try add(main.bytes, path: main.path)
    let specific = folders.paths.flatMap { path in name.dropInFolders.map { "\(path)/\($0)" } }
    var dropIns: [String: String] = [:]
    for folder in (specific + folders.paths.map { "\($0)/\(name.kind).d" }).reversed() {
      for file in try folders.names(folder) where file.hasSuffix(".conf") && !file.hasPrefix(".") {
        dropIns[file] = "\(folder)/\(file)"
      }
    }
    for (_, path) in dropIns.sorted(by: <) { try add(folders.contents(path) ?? [], path: path) }
  }

  /// The settings that have not been read. A key in the wrong section is prefixed with that
  /// section, as in `[Unit] User`.
  var unread: [(key: String, value: String)] {
    settings.keys.filter { !read.contains($0) }.sorted().compactMap { key in
      // An empty bounding set drops all capabilities. Any other empty value resets its setting.
      (peek(key) ?? (key == "CapabilityBoundingSet" ? "" : nil)).map { (key, $0) }
    }
  }

  /// Returns the values without counting the setting as read.
  func peekAll(_ key: String) -> [String] {
    (settings[key] ?? []).map(\.value).reversed().prefix { !$0.isEmpty }.reversed()
  }

  func peek(_ key: String) -> String? { peekAll(key).last }

  /// Returns the values of keys that share one list. An empty value of any of the keys clears the
  /// list.
  mutating func list(of keys: [String]) -> [(key: String, value: String)] {
    read.formUnion(keys)
    let all = keys.flatMap { key in (settings[key] ?? []).map { (key, $0) } }
      .sorted { $0.1.order < $1.1.order }.map { (key: $0.0, value: $0.1.value) }
    return all.reversed().prefix { !$0.value.isEmpty }.reversed()
  }

  mutating func list(_ key: String) -> [String] { list(of: [key]).map(\.value) }
  mutating func value(_ keys: String...) -> String? { list(of: keys).last?.value }

  mutating func flag(_ key: String) -> Bool { value(key).flatMap(UnitValue.boolean) == true }

  /// Returns the error for a setting that a job cannot reproduce.
  func refusal(_ key: String, _ reason: String) -> Unimportable {
    Unimportable("\(key)= in \(name.full): \(reason)")
  }

  private mutating func add(_ bytes: Bytes, path: String) throws(Unimportable) {
    var (section, pending) = ("", "")
    for (index, (text, isValid)) in (TextLines(bytes).lines + [("", true)]).enumerated() {
      if ["#", ";"].contains(text.trimmed.unicodeScalars.first) { continue }
      guard isValid else { throw Unimportable("\(path), line \(index + 1) is not valid UTF-8") }
      if text.unicodeScalars.reversed().prefix(while: { $0 == "\\" }).count % 2 == 1 {
        pending += String(text.unicodeScalars.dropLast()) + " "
        continue
      }
      let line = (pending + text).trimmed
      pending = ""
      if line.hasPrefix("["), line.hasSuffix("]") {
        section = line
      } else if let (key, value) = line.cut(at: "=") {
        guard section != "[Install]", !section.hasPrefix("[X-"), !key.hasPrefix("X-") else {
          continue
        }
        // systemd ignores a setting in the wrong section, so it stays unread.
        let isInPlace = UnitSettings.belongs(key.trimmed, in: section, ofKind: name.kind)
        count += 1
        settings[(isInPlace ? "" : section + " ") + key.trimmed, default: []].append(
          (count, value.trimmed))
      } else if !line.isEmpty {
        throw Unimportable("\(path), line \(index + 1) is neither [Section] nor Key=value")
      }
    }
  }
}

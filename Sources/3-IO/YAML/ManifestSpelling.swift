internal import Messages
internal import Units

/// Rewrites the jobs of a manifest from any spelling that a job file accepts to the one that the state
/// machine reads, which therefore needs no machine version. It only changes what the state machine would
/// reject, and leaves the validation to it.
struct ManifestSpelling: Sendable {
  private let locate: @Sendable ([String]) -> YAMLPosition
  /// Maps the path of each renamed key to its path in the written text.
  private var origins: [[String]: [String]] = [:]

  /// Maps a key of the API, such as `handler.timeouts`, to the paths in it and their short keys.
  private static let shortKeys: [String: [String: String]] = [
    "handler": Job.typeName, "listener": Job.typeName, "schedule": Schedule.typeName,
    "resources": ResourceLimits.typeName, "window": ExclusionWindow.typeName,
  ].reduce(into: [:]) { all, part in
    for (short, field) in JobKeys.paths[part.value] ?? [:] where short != "on" && short != "target"
    {
      let path = JobKeys.camelCase(field)
      all["\(part.key).\(path.prefix { $0 != "." })", default: [:]][path] = short
    }
  }

  /// - Parameter locate: Finds a path in the written text.
  init(locate: @escaping @Sendable ([String]) -> YAMLPosition) { self.locate = locate }

  /// Finds a path of the rewritten manifest in the written text.
  func position(of path: [String]) -> YAMLPosition {
    let end = path.indices.last { origins[Array(path[...$0])] != nil }
    return locate(end.map { origins[Array(path[...$0]), default: []] + path[($0 + 1)...] } ?? path)
  }

  mutating func rewrite(_ manifest: JSON) throws(YAMLError) -> JSON {
    try value(manifest, as: .object("module"), from: [], to: [])
  }

  private mutating func value(
    _ json: JSON, as type: ManifestSource.KeyType?, from: [String], to: [String]
  ) throws(YAMLError) -> JSON {
    let isInJob = to.count > 3 && ["handlers", "listeners"].contains(to[2])
    switch (type, json) {
    case (.json, _), (nil, _): return json
    case (_, .array(var items)):
      for index in items.indices {
        items[index] = try value(
          items[index], as: type, from: from + ["\(index)"], to: to + ["\(index)"])
      }
      return .array(items)
    case (.object(let part), .object(let members)):
      guard isInJob || to.count < 3 else { return json }
      return .object(try object(members, part, isInJob: isInJob, from: from, to: to))
    case _ where !isInJob: return json
    case (.text, .object(let members)):
      return .object(members.map { .init($0.key, $0.value.asText) })
    case (.text, _): return json.asText
    case (.flag, .string(let text)): return Bool(text.lowercased()).map(JSON.bool) ?? json
    case (.number, .string(let text)): return UInt64(text).map { .number("\($0)") } ?? json
    case (.duration, .string(let text)):
      return .string(text == "0" ? "0s" : text.filter { $0 != " " })
    default: return json
    }
  }

  private mutating func object(
    _ members: [JSON.Member], _ part: String, isInJob: Bool, from: [String], to: [String]
  ) throws(YAMLError) -> [JSON.Member] {
    func type(_ key: String) -> ManifestSource.KeyType? {
      ManifestSource.keyTypes["\(part).\(key)"]
    }
    var (result, sources) = ([JSON.Member](), [String: [String]]())
    for member in members {
      let entries =
        isInJob ? try entries(member, of: part, at: from) : [(member.key, member.value, [])]
      for (key, json, inner) in entries {
        let source = from + [member.key] + inner
        if let other = sources.updateValue(source, forKey: key), other != source {
          throw error(
            source,
            "the field is also given as \(other.dropFirst(from.count).joined(separator: "."))",
            "remove one of the two")
        }
        if source != from + [key] { origins[to + [key]] = source }
        result.append(.init(key, try value(json, as: type(key), from: source, to: to + [key])))
      }
    }
    guard type("placement") != nil, let index = result.firstIndex(where: { $0.key == "on" }) else {
      return result
    }
    // An `on` that a template has left empty must not select every host.
    let text = result.remove(at: index).value.asText.text ?? ""
    guard !text.allSatisfy(\.isWhitespace), !text.hasSuffix("=") else {
      throw error(
        from + ["on"], "invalid value", "use a host name such as db1, or a label such as rack=b4")
    }
    let placement = JSON.object(result)["placement"] ?? .object([])
    guard let others = placement.objectMembers, placement["required"] == nil else {
      throw error(from + ["on"], "the field is also given in placement", "remove one of the two")
    }
    if others.isEmpty { origins[to + ["placement"]] = from + ["on"] }
    let required = JSON.Member("required", .string(HostSelector.text([text])))
    return result.filter { $0.key != "placement" } + [
      .init("placement", .object(others + [required]))
    ]
  }

  /// Returns the members that a written member stands for, each with its path inside that member.
  private func entries(_ member: JSON.Member, of part: String, at from: [String]) throws(YAMLError)
    -> [(key: String, value: JSON, inner: [String])]
  {
    let (key, json, path) = (JobKeys.camelCase(member.key), member.value, from + [member.key])
    let type = ManifestSource.keyTypes["\(part).\(key)"]
    if key == "target", type != nil, let text = json.asText.text {
      guard let target = Target(hosts: text) else {
        throw error(
          path, "invalid value", "use all, one, or a number of hosts; to choose which hosts, use on"
        )
      }
      let size = JSON.Member(target.count > 0 ? "count" : "mode", .string(text))
      return [(key, .object([size]), [])]
    }
    if part == "step", key == "on", let text = json.asText.text {
      return [(key, .string(HostSelector.text(ifHosts: text)), [])]
    }
    if key == "every", let text = json.text,
      text.drop(while: \.isNumber).contains(where: \.isNumber),
      !text.contains(where: "dw.".contains), let length = TimeSpan(text: text),
      length.milliseconds % 1_000 == 0
    {
      return [(key, .string("\(length.milliseconds / 1_000)s"), [])]
    }
    let shortKeys = Self.shortKeys["\(part).\(key)"] ?? [:]
    if !shortKeys.isEmpty, type == nil, json == .null { return [] }
    // As in a job file, a number without a unit is not a duration under these names.
    if let short = shortKeys[key] { return [(short, json.asText, [])] }
    guard !shortKeys.isEmpty, let members = json.objectMembers else {
      return [(type == nil ? member.key : key, json, [])]
    }
    var (entries, rest) = ([(key: String, value: JSON, inner: [String])](), [JSON.Member]())
    for inner in members where !(key == "interval" && inner.key == "unit") {
      guard let short = shortKeys["\(key).\(JobKeys.camelCase(inner.key))"] else {
        rest.append(inner)
        continue
      }
      var value = inner.value.asText
      if short == "every" {
        let word = json["unit"]?.text?.uppercased()
        guard let unit = Interval.Unit.allCases.first(where: { $0.protoName == word })?.ending
        else {
          throw error(
            path + ["unit"], "invalid unit", "use second, minute, hour, day, week, month or year")
        }
        value = .string((value.text ?? "") + unit)
      }
      entries.append((short, value, [inner.key]))
    }
    if case .object = type { return entries + [(key, .object(rest), [])] }
    guard let unknown = rest.first?.key else { return entries }
    let names =
      shortKeys.keys.map { String($0.dropFirst(key.count + 1)) }
      + (key == "interval" ? ["unit"] : [])
    throw error(
      path + [unknown], "unknown key", JobKeys.hint(forUnknown: unknown, among: names.sorted()))
  }

  private func error(_ path: [String], _ what: String, _ hint: String) -> YAMLError {
    let name = path.dropFirst(4).joined(separator: ".").prefix(200)
    return YAMLError("\(name): \(what)", at: locate(path), hint: hint)
  }
}

extension JSON {
  /// The value, with a number or a boolean converted to a string.
  fileprivate var asText: JSON {
    switch self {
    case .number(let text): .string(text)
    case .bool(let flag): .string("\(flag)")
    default: self
    }
  }
}

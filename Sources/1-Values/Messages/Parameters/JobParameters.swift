public import Units

/// A job's parameters: the top-level properties of its payload schema that have `"x-variable": true`
/// (see docs/guides/parameters.md).
///
/// Apply uses this file, so its results must not change. Validation, which may change, is in the
/// module `JSONSchema`.
public struct JobParameters: Hashable, Sendable {
  public static let mark = "x-variable"
  public static let maxCount = 64
  /// The limit on all defaults together. It is low, because every item of a batch gets a copy.
  public static let maxDefaultBytes = 4 << 10

  /// The whole payload schema.
  public let source: Bytes
  /// At most `maxCount + 1` parameters, which is enough to reject a schema with too many.
  public let all: [JobParameter]
  /// Whether an event is recognized only if its keys are in their original order, as in machine
  /// version 10.
  public var requiresKeyOrder = false

  /// Returns nil if the schema has no parameters.
  public init?(schema source: Bytes) {
    guard !source.isEmpty, let root = try? JSON(parsing: source) else { return nil }
    let marked = (root["properties"]?.objectMembers ?? []).filter(\.isParameter)
    guard !marked.isEmpty else { return nil }
    var required: [JSON] = []
    if case .array(let names)? = root["required"] { required = names }
    self.source = source
    all = marked.prefix(Self.maxCount + 1).map {
      JobParameter(
        name: $0.key, schema: $0.value.resolvingReference(in: root),
        isRequired: required.contains(.string($0.key)))
    }
  }

  public var names: [String] { all.map(\.name) }

  public var defaults: [JSON.Member] {
    all.compactMap { one in one.defaultValue.map { JSON.Member(one.name, $0) } }
  }

  /// Returns the values in a payload together with the defaults, or nil if the payload is not a JSON
  /// object. The values of a run that an event started are in the event's own payload.
  public func values(in payload: Bytes) -> [JSON.Member]? {
    guard let members = Self.members(of: payload) else { return nil }
    guard isEvent(members) else { return members.addingMissing(defaults) }
    let inner = members.value(named: "payload")
    return inner == .null ? defaults : inner?.objectMembers?.addingMissing(defaults)
  }

  /// Returns the payload with the missing defaults, or unchanged if it has no place for them.
  public func addingDefaults(to payload: Bytes, contentType: String = "") -> Bytes {
    let defaults = defaults
    guard !defaults.isEmpty, contentType.isEmpty || contentType == "application/json",
      let before = Self.members(of: payload)
    else { return payload }
    var after = before
    if !isEvent(before) {
      after = before.addingMissing(defaults)
    } else if !requiresKeyOrder || before.last?.key == "payload",
      let inner = before.value(named: "payload"),
      let given = inner == .null ? [] : inner.objectMembers
    {
      after.set("payload", to: .object(given.addingMissing(defaults)))
    }
    return after == before ? payload : Bytes(JSON.object(after).encoded.utf8)
  }

  /// Returns the payload of a command step that has one of its own. It includes the run's values, which
  /// would otherwise fall back to their defaults in that step.
  public func payload(ofStep own: Bytes, inRun run: Bytes) -> Bytes {
    guard let members = Self.members(of: own), let values = values(in: run) else { return run }
    return Bytes(JSON.object(members.addingMissing(values)).encoded.utf8)
  }

  /// Returns one variable for each parameter. It is empty if the parameter has no value, so that a
  /// variable of the host cannot take its place.
  public func variables(for values: [JSON.Member]) -> [Label] {
    all.map { Label($0.name, $0.variableText(of: values.value(named: $0.name) ?? .null)) }
  }

  /// Returns nil unless the payload is empty or a JSON object.
  public static func members(of payload: Bytes) -> [JSON.Member]? {
    payload.isEmpty ? [] : (try? JSON(parsing: payload))?.objectMembers
  }

  /// Returns whether a payload has the form of an event, with its keys in any order. `Services` rejects
  /// that form in a request, and the worker rejects it unless the execution records an event.
  public static func isEvent(_ members: [JSON.Member]) -> Bool {
    ["event", "id", "offset", "time", "source"].allSatisfy { members.value(named: $0) != nil }
      && ["payload", "payload_base64"].contains { members.value(named: $0) != nil }
  }

  private func isEvent(_ members: [JSON.Member]) -> Bool {
    guard requiresKeyOrder else { return Self.isEvent(members) }
    return members.lazy.map(\.key).starts(with: ["event", "id", "offset", "time", "source"])
      && ["payload", "payload_base64"].contains(members.last?.key ?? "")
  }
}

public struct JobParameter: Hashable, Sendable {
  public let name: String
  /// The property's schema, including the keywords of its `$ref` target.
  public let schema: JSON
  /// Whether the schema lists the property as required. A default satisfies that.
  public let isRequired: Bool

  public var defaultValue: JSON? { schema["default"] }
}

extension Job {
  public var parameters: JobParameters? { JobParameters(schema: payloadSchema) }

  /// The names of the variables that the job's environment and secrets set.
  public var variableNames: [String] {
    environment.map(\.key)
      + secrets.compactMap { secret -> String? in
        switch secret.delivery {
        case .environment(let name), .file(let name): name
        case .descriptor, nil: nil
        }
      }
  }
}

extension JSON {
  public var objectMembers: [Member]? {
    if case .object(let members) = self { members } else { nil }
  }

  /// Returns a schema followed by the keywords of its `$ref` target. The depth is limited, because
  /// references may be circular.
  public func resolvingReference(in root: JSON, depth: Int = 0) -> JSON {
    guard depth < 8, let own = objectMembers, let reference = self["$ref"]?.text,
      reference.hasPrefix("#"), let target = root.value(at: String(reference.dropFirst())),
      let others = target.resolvingReference(in: root, depth: depth + 1).objectMembers
    else { return self }
    return .object(own + others)
  }
}

extension JSON.Member {
  var isParameter: Bool { value[JobParameters.mark] == .bool(true) }
}

/// Keys are compared as bytes, as the validator compares them. As strings, the Kelvin sign equals K, so a
/// value that was never validated could become a variable.
extension [JSON.Member] {
  public func value(named name: String) -> JSON? {
    first { $0.key.utf8.elementsEqual(name.utf8) }?.value
  }

  public func addingMissing(_ others: [JSON.Member]) -> [JSON.Member] {
    let keys = Set(map { Bytes($0.key.utf8) })
    return self + others.filter { !keys.contains(Bytes($0.key.utf8)) }
  }

  /// Replaces or appends a member, or removes it if the value is nil.
  public mutating func set(_ name: String, to value: JSON?) {
    let index = firstIndex { $0.key.utf8.elementsEqual(name.utf8) }
    replaceSubrange(
      index.map { $0..<$0 + 1 } ?? count..<count, with: value.map { [JSON.Member(name, $0)] } ?? [])
  }
}

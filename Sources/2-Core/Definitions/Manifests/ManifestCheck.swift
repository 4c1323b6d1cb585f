import Messages
public import Units

/// Finds the errors in a manifest that can be detected without a cluster. Only applying the
/// manifest checks whether names are taken and whether the bundle exists.
public struct ManifestCheck: Sendable {
  /// One refusal per error, in the order in which they were found.
  public private(set) var refusals: [Refusal] = []
  /// Nil if the manifest has errors.
  package private(set) var valid: (manifest: Manifest, bytes: Bytes)?
  /// False if the search ended early, so that the manifest may have errors that `refusals` lacks.
  public private(set) var isComplete = false
  /// The number of bytes that were parsed, plus a fixed amount for each object.
  private(set) var work = 0
  /// The amount of work after which no further parse begins.
  private let budget: Int

  /// The lists whose items can be parsed on their own.
  private static let lists: KeyValuePairs<String, ManifestPart> = [
    "/capabilities/jobs/handlers": .handler, "/capabilities/events/listeners": .listener,
    "/capabilities/events/emitters": .emitter, "/capabilities/routes": .route,
  ]

  /// The maximum number of errors that are reported.
  public static let maximum = 100
  /// The maximum number of items in a list.
  public static let maxItems = Manifest.maximum

  /// Checks a manifest. After each error, it removes the offending part and parses again to find
  /// the next one. The total work is linear in the manifest's size, however many errors there are.
  public init(_ manifest: Bytes, at version: UInt32 = MachineVersion.newest.rawValue) {
    budget = (256 << 10) + 6 * manifest.count
    var rest = manifest
    var hasCheckedItems = false
    while spend(on: rest) {
      do throws(Refusal) {
        let parsed = try Manifest(parsing: rest, at: version)
        if refusals.isEmpty { valid = (parsed, manifest) }
        isComplete = true
        return
      } catch {
        guard record(error), var tree = try? JSON(parsing: rest), repair(error, in: &tree) else {
          return
        }
        let pointer = Self.pointer(error)
        if !hasCheckedItems, Self.lists.contains(where: { pointer.hasPrefix($0.key + "/") }) {
          hasCheckedItems = true
          checkItems(in: &tree, at: version)
        }
        rest = Bytes(tree.encoded.utf8)
      }
    }
  }

  /// Returns a refusal if the manifest is too large to be parsed at all.
  public static func sizeRefusal(_ manifest: Bytes) -> Refusal? {
    guard manifest.count > Manifest.maxBytes else { return nil }
    return .tooLarge("manifest", bytes: UInt64(manifest.count), maximum: UInt64(Manifest.maxBytes))
  }

  /// Returns the position of a refusal, as a JSON pointer into the manifest.
  public static func pointer(_ refusal: Refusal) -> String {
    var field = refusal.failure().violations.first?.field ?? ""
    // The checks for these objects name their inner fields in request syntax, so the pointer stops
    // at the object.
    for key in ["/placement.", "/notify."] {
      if let found = field.firstRange(of: key) {
        field = String(field[..<found.upperBound].dropLast())
      }
    }
    return field.hasPrefix("manifest") ? String(field.dropFirst("manifest".count)) : ""
  }

  /// Finds and repairs the errors within each item of `lists`, parsing only that item again.
  private mutating func checkItems(in tree: inout JSON, at version: UInt32) {
    for (list, part) in Self.lists {
      guard case .array(let items)? = tree.value(at: list), items.count <= Self.maxItems else {
        continue
      }
      for index in items.indices where refusals.count < Self.maximum {
        let path = "\(list)/\(index)"
        while let item = tree.value(at: path), spend(on: Bytes(item.encoded.utf8)) {
          do throws(Refusal) {
            _ = try Manifest(item: item, path, part, at: version)
            break
          } catch {
            guard record(error), repair(error, in: &tree) else { break }
          }
        }
      }
    }
  }

  /// Counts a parse against the budget. Returns false if the budget is used up.
  private mutating func spend(on text: Bytes) -> Bool {
    guard work < budget else { return false }
    // Even a short object is costly, because the parser looks for every key that it may have.
    work += text.count + 128 * text.count { $0 == UInt8(ascii: "{") }
    return true
  }

  /// Returns false if the list is full, or if the error is known, which means that its repair failed.
  private mutating func record(_ refusal: Refusal) -> Bool {
    guard refusals.count < Self.maximum, !refusals.contains(refusal) else { return false }
    refusals.append(refusal)
    return true
  }

  /// Removes the cause of a refusal. Returns false if that is not possible.
  private func repair(_ refusal: Refusal, in tree: inout JSON) -> Bool {
    let path = Self.pointer(refusal).split(separator: "/").map { String($0) }
    guard let repaired = Self.without(path[...], in: tree, refusals.count) else { return false }
    tree = repaired
    return true
  }

  /// Returns `tree` without the member at `path`. A list item that would be invalid without that
  /// member is replaced by a valid one, so that the other items keep their indexes.
  /// - Parameter list: the key that holds `tree`, or the list of which `tree` is an item.
  private static func without(
    _ path: ArraySlice<String>, in tree: JSON, _ number: Int, list: String = ""
  ) -> JSON? {
    guard let key = path.first else { return nil }
    switch tree {
    case .array(var items):
      guard let index = Int(key), items.indices.contains(index) else { return nil }
      if ["writablePaths", "rules", "to", "on"].contains(list) { return .array([]) }
      if list == "steps" {
        return .array(without(path.dropFirst(), inStep: index, of: items, number))
      }
      let needed =
        list == "routes"
        ? ["name", "event"]
        : ["key", "name", "handler", "command", "event", "cron", "every", "at", "pool", "span"]
      let isWhole = path.count == 1 || path.count == 2 && needed.contains(path.last ?? "")
      let item = isWhole ? nil : without(path.dropFirst(), in: items[index], number, list: list)
      var right = [
        JSON.Member("name", .string("mended-\(number)")), JSON.Member("handler", .string("x")),
      ]
      if list == "listeners" { right.append(JSON.Member("event", .string("x"))) }
      if list == "schedules" { right[1] = JSON.Member("cron", .string("@daily")) }
      if list == "routes" { right[1] = JSON.Member("event", .string("x")) }
      if list == "secrets" { right.removeLast() }
      if list == "emitters" { right = [JSON.Member("event", .string("x"))] }
      if list == "indexedLabels" { right = [JSON.Member("key", .string("mended-\(number)"))] }
      if list == "pools" { right = [JSON.Member("pool", .string("mended-\(number)"))] }
      if list == "exclusions" {
        right = [JSON.Member("cron", .string("@daily")), JSON.Member("span", .string("1h"))]
      }
      items[index] = item ?? (list == "by" ? .string("") : .object(right))
      return .array(items)
    case .object(var members):
      guard let index = members.firstIndex(where: { $0.key == key }) else {
        return path.count == 1 && key == "name"
          ? .object(members + [JSON.Member(key, .string("mended"))]) : nil
      }
      if path.count > 1 {
        guard
          let inner = without(path.dropFirst(), in: members[index].value, number, list: key)
        else { return nil }
        members[index].value = inner
      } else if key == "name" {
        members[index].value = .string("mended")
      } else {
        members.remove(at: index)
        // A job that loses its steps needs something else to run.
        if key == "steps", ["handlers", "listeners"].contains(list), tree["handler"] == nil,
          tree["command"] == nil
        {
          members.append(JSON.Member("command", .string("true")))
        }
      }
      return .object(members)
    default: return nil
    }
  }

  /// Returns the steps without a key of one step. The step keeps its name if it can, because other
  /// steps refer to it.
  private static func without(
    _ path: ArraySlice<String>, inStep index: Int, of steps: [JSON], _ number: Int
  ) -> [JSON] {
    var steps = steps
    if case .object(let members) = steps[index], let key = path.first, key != "name" {
      steps[index] = .object(
        members.filter { $0.key != key && !(key == "forEach" && $0.key == "parallel") })
      return steps
    }
    let old = steps[index]["name"]
    var members = [JSON.Member("name", .string("mended-\(number)"))]
    if case .object(let own) = steps[index] { members += own.filter { $0.key != "name" } }
    steps[index] = .object(members)
    return steps.map { step in
      guard case .object(var members) = step, case .array(let needs)? = step["needs"] else {
        return step
      }
      members.removeAll { $0.key == "needs" }
      return .object(members + [JSON.Member("needs", .array(needs.filter { $0 != old }))])
    }
  }
}

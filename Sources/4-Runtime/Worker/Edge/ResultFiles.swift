import Messages
import Units

/// Encodes the results of earlier steps and child executions as the files that a handler reads (see
/// `docs/guides/flows.md`). Results are copied verbatim, because parsing them into a tree would
/// reject some that the cluster accepts.
enum ResultFiles {
  /// Returns a JSON array with an object for each child.
  static func children(_ children: [ChildResult]) -> Bytes {
    let items = children.map { child -> Bytes in
      let texts = [
        ("execution", child.execution), ("job", child.job), ("step", child.step),
        ("host", child.host),
        ("state", child.state.protoName ?? ""), ("error", child.error),
      ]
      let value = json(of: child)
      var members = texts.map { ($0, quoted($1)) } + [("result", value ?? null)]
      if child.itemNumber > 0 { members.append(("item_number", Bytes("\(child.itemNumber)".utf8))) }
      if child.exitCode != 0 { members.append(("exit_code", Bytes("\(child.exitCode)".utf8))) }
      if value == nil {
        members.append(("result_base64", enclosed([Base64.encode(child.result)], "\"", "\"")))
      }
      return object(members)
    }
    return enclosed(items, "[", "]")
  }

  /// Returns a JSON object keyed by step. The value of a step that ran on several hosts is an object
  /// keyed by host, and the value of a step that ran for several items is a list.
  static func results(_ children: [ChildResult]) -> Bytes {
    object(
      groups(of: children, by: \.step).sorted { $0.0 < $1.0 }.map { step, entries in
        let hosts = groups(of: entries, by: \.host).map { ($0, value(of: $1)) }
        return (step, hosts.isEmpty ? value(of: entries) : object(hosts))
      })
  }

  /// Groups the entries that have a name, in the order in which the names first appear.
  private static func groups(of entries: [ChildResult], by name: (ChildResult) -> String)
    -> [(String, [ChildResult])]
  {
    var groups = Dictionary(grouping: entries.filter { !name($0).isEmpty }, by: name)
    return entries.map(name).compactMap { key in groups.removeValue(forKey: key).map { (key, $0) } }
  }

  /// Returns the result of one step on one host. An item without a result is `null` in its list.
  private static func value(of entries: [ChildResult]) -> Bytes {
    let count = entries.map { Int($0.itemNumber) }.max() ?? 0
    guard count > 0 else { return json(of: entries[0]) ?? null }
    var list = [Bytes](repeating: null, count: count)
    for entry in entries where entry.itemNumber > 0 {
      list[Int(entry.itemNumber) - 1] = json(of: entry) ?? null
    }
    return enclosed(list, "[", "]")
  }

  private static let null = Bytes("null".utf8)

  /// Returns nil if the result is not JSON.
  private static func json(of child: ChildResult) -> Bytes? {
    if child.result.isEmpty { return null }
    let isJSON = ["", "application/json"].contains(child.contentType)
    return isJSON && (try? JSON.validate(child.result)) != nil ? child.result : nil
  }

  private static func quoted(_ text: String) -> Bytes { Bytes(JSON.string(text).encoded.utf8) }

  private static func object(_ members: [(String, Bytes)]) -> Bytes {
    enclosed(members.map { quoted($0) + [UInt8(ascii: ":")] + $1 }, "{", "}")
  }

  private static func enclosed(_ items: [Bytes], _ open: String, _ close: String) -> Bytes {
    var text = Bytes(open.utf8)
    for (index, item) in items.enumerated() {
      if index > 0 { text.append(UInt8(ascii: ",")) }
      text += item
    }
    return text + close.utf8
  }
}

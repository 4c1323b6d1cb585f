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
      if value == nil {
        members.append(("result_base64", enclosed([Base64.encode(child.result)], "\"", "\"")))
      }
      return object(members)
    }
    return enclosed(items, "[", "]")
  }

  /// Returns a JSON object keyed by step. The value of a step with a target is an object keyed by
  /// host.
  static func results(_ children: [ChildResult]) -> Bytes {
    let steps = Dictionary(grouping: children.filter { !$0.step.isEmpty }, by: \.step)
    return object(
      steps.sorted { $0.key < $1.key }.map { step, items in
        let hosts = items.filter { !$0.host.isEmpty }.map { ($0.host, json(of: $0) ?? null) }
        return (step, hosts.isEmpty ? json(of: items[0]) ?? null : object(hosts))
      })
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

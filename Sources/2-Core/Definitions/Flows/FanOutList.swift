import Messages
package import Units

/// Reads the list that a step with `for_each` fans out over.
package enum FanOutList {
  package enum Problem: Error {
    case notAList
    case tooLong
  }

  package static let maxItemBytes = FlowCheck.maxStepPayloadBytes
  package static let maxBytes = 2 << 20

  /// Returns one member for each item of the list at `path`.
  /// - Parameter job: the name of the job that the items run.
  package static func items(at path: [Bytes], in json: Bytes, maxCount: Int) throws(Problem)
    -> [Bytes]
  {
    var cursor = JSONCursor(json)
    for step in path where !cursor.enter(step) { throw .notAList }
    let list = Bytes(json[cursor.skipValue()])
    cursor = JSONCursor(list)
    guard cursor.consume("[") else { throw .notAList }
    guard list.count <= maxBytes else { throw .tooLong }
    var items: [Bytes] = []
    if cursor.consume("]") { return items }
    repeat {
      let item = Bytes(list[cursor.skipValue()])
      guard items.count < maxCount, item.count <= maxItemBytes else { throw .tooLong }
      guard (try? JSON(parsing: item)) != nil else { throw .notAList }
      items.append(item)
    } while cursor.consume(",")
    guard cursor.consume("]") else { throw .notAList }
    return items
  }

  /// Returns `path` as a path into the payload of an event, if `json` is an event and `path` does not
  /// lead to a list in the event itself.
  package static func path(_ path: [Bytes], in json: Bytes, at version: UInt32) -> [Bytes] {
    var cursor = JSONCursor(json)
    guard version.follows(settled: .listsInEvents),
      !(path.allSatisfy { cursor.enter($0) } && cursor.consume("[")),
      JobParameters.members(of: json).map(JobParameters.isEvent) == true
    else { return path }
    return [Bytes("payload".utf8)] + path
  }

  /// Returns a short name for an item: the beginning of a string's content, or else of the JSON.
  package static func label(of item: Bytes, maxBytes: Int = 40) -> String {
    guard let json = try? JSON(parsing: item) else { return "" }
    // A name must be visible and fit on one line, and clients reject a message that contains a NUL.
    if case .string(let text) = json, !text.isEmpty, text.utf8.allSatisfy({ $0 >= 0x20 }) {
      return text.prefix(bytes: maxBytes)
    }
    return json.encoded.prefix(bytes: maxBytes)
  }
}

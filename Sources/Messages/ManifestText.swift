public import Units

/// Turns a manifest as people write it into the strict JSON that is logged and stored.
public enum ManifestText {
  /// The text without comments and last commas, and with `name` if it has none. Every value keeps
  /// its line and column. A text that is no JSON object is left for its reader to refuse.
  public static func strict(_ text: Bytes, name: String = "") -> Bytes {
    var result = JSONComments.strict(text)
    guard !name.isEmpty, case .object(let members)? = try? JSON(parsing: result),
      !members.contains(where: { $0.key == "name" }),
      let end = result.lastIndex(of: UInt8(ascii: "}"))
    else { return result }
    let member = "\(members.isEmpty ? "" : ",")\"name\":\(JSON.string(name).encoded)"
    result.insert(contentsOf: member.utf8, at: end)
    return result
  }

  /// The name of the module in a folder: `vm-tools` for `VM Tools`. Empty if nothing of it is usable.
  public static func moduleName(ofFolder folder: String) -> String {
    func isPlain(_ byte: UInt8) -> Bool {
      (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte)
    }
    let words = folder.lowercased().utf8.split { !isPlain($0) && !"._-".utf8.contains($0) }
    let name = Bytes(words.map { Bytes($0) }.joined(separator: "-".utf8)).drop { !isPlain($0) }
    return String(decoding: name.prefix(128), as: UTF8.self)
  }
}

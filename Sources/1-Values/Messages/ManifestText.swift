public import Units

/// Converts a hand-written manifest to the strict JSON that is logged and stored.
public enum ManifestText {
  /// Removes comments and trailing commas, and adds `name` if the manifest has none. Every value
  /// keeps its line and column. A text that is not a JSON object is left for the manifest's parser
  /// to reject.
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

  /// Derives a module's name from its directory, such as `vm-tools` from `VM Tools`. Returns an
  /// empty string if the directory's name has no usable characters.
  public static func moduleName(ofFolder folder: String) -> String {
    func isPlain(_ byte: UInt8) -> Bool {
      (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte)
    }
    let words = folder.lowercased().utf8.split { !isPlain($0) && !"._-".utf8.contains($0) }
    let name = Bytes(words.map { Bytes($0) }.joined(separator: "-".utf8)).drop { !isPlain($0) }
    return String(decoding: name.prefix(128), as: UTF8.self)
  }
}

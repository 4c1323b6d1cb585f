internal import Messages
internal import Units

/// Reads the bodies that Slack sends: JSON for events, and forms for commands and interactions.
enum SlackBody {
  private static let maxFields = 256

  /// The body decides, because the signature does not cover the content type.
  static func isForm(_ body: Bytes) -> Bool {
    body.first.map { (0x61...0x7A).contains($0 | 0x20) } == true && body.contains(UInt8(ascii: "="))
  }

  /// Returns the JSON of an interaction, or else an object with the form's fields.
  static func json(ofForm body: Bytes) throws(Failure) -> Bytes {
    var fields: [JSON.Member] = []
    let spaced = body.map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
    for pair in spaced.split(separator: UInt8(ascii: "&"), maxSplits: maxFields) {
      let name = pair.prefix { $0 != UInt8(ascii: "=") }
      let texts = [name, pair.dropFirst(name.count + 1)].compactMap {
        String(validating: PercentCoding.decode(bytes: $0).bytes, as: UTF8.self)
      }
      guard texts.count == 2, fields.count < maxFields else {
        throw .field(
          "payload", .fieldInvalid, "a form must be UTF-8 with at most \(maxFields) fields")
      }
      fields.append(JSON.Member(texts[0], .string(texts[1])))
    }
    let json = Bytes((JSON.object(fields)["payload"]?.text ?? JSON.object(fields).encoded).utf8)
    try Checks.json(json, "", at: "payload")
    return json
  }

  /// Returns the text that Slack expects back when it verifies a URL, which is empty if Slack only
  /// checks the certificate. Such a body is always small.
  static func challenge(in body: Bytes) -> String? {
    guard body.count <= 1_024 else { return nil }
    let fields = isForm(body) ? body.split(separator: UInt8(ascii: "&")) : []
    if fields.contains(where: { $0.elementsEqual("ssl_check=1".utf8) }) { return "" }
    let json = try? JSON(parsing: body)
    return json?["type"]?.text == "url_verification" ? json?["challenge"]?.text : nil
  }
}

import Messages
import Units

/// A hook of a module. Calling it publishes the request body as an event.
struct ModuleRoute: Sendable, Hashable {
  var name: String
  var event: String
  var description: String
  var role = Access.Role.publisher
  /// A JSON pointer to the event's key in the payload, or empty if there is no key.
  var keyPointer: String
  /// JSON pointers to the values that identify a duplicate call, or empty to compare the whole
  /// payload.
  var dedupPointers: [String] = []
  /// The deduplication window, or zero if every call publishes an event.
  var dedupWindow = TimeSpan.zero
  /// The name of the secret that calls must be signed with, or empty if callers need `role`
  /// instead.
  var secret = ""
  var signatureHeader = ""

  /// The bit in the stored role that indicates that a secret follows.
  private static let signedBit: UInt64 = 0x100
  private static let roles: [Access.Role] = [.publisher, .operator, .admin]

  static let keys = [
    ManifestKey(
      "name", .text(maximum: 255), "",
      "The name of the route, which is the last segment of its URL path."),
    ManifestKey(
      "event", .text(maximum: 255), "",
      "The name of the event that is published when the route's URL is called."),
    ManifestKey(
      "description", .text(maximum: Bounds.text), "none", "A human-readable description."),
    ManifestKey("role", .choice(roles.map(\.name)), "`publisher`", "The role that a caller needs."),
    ManifestKey(
      "key", .text(maximum: IndexedLabelValidation.maxPointer), "none",
      "A JSON pointer to the event's key in the request body, such as `/vm/id`."),
    ManifestKey("dedup", .object(.dedup), "none", "How duplicate calls are recognized."),
    ManifestKey(
      "secret", .text(maximum: Names.maximum), "none",
      "The secret that each call must be signed with. Signed calls need no role."),
    ManifestKey(
      "signatureHeader", .text(maximum: HookSignature.maxHeaderBytes),
      "`\(HookSignature.defaultHeader)`", "The HTTP header that carries the signature."),
  ]
  static let dedupKeys = [
    ManifestKey(
      "by", .pointers(max: 8), "the whole body",
      "JSON pointers to the values that identify a duplicate call."),
    ManifestKey(
      "window", .duration(maximum: .hours(24)), "5m",
      "How long after the first call an identical call counts as a duplicate."),
  ]

  init(_ item: ManifestObject) throws(Refusal) {
    name = try item.text("name") ?? ""
    if let refusal = Names.refuse(name, item.field("name")) { throw refusal }
    event = try item.text("event") ?? ""
    if let refusal = Names.refuse(event: event, item.field("event")) { throw refusal }
    description = try item.text("description") ?? ""
    keyPointer = try item.text("key") ?? ""
    try IndexedLabelValidation.check(pointer: keyPointer, item.field("key"))
    if let word = try item.string("role") {
      guard let named = ModuleRoute.roles.first(where: { $0.name == word }) else {
        throw .unknownMember(item.field("role"), allowed: ModuleRoute.roles.map(\.name))
      }
      role = named
    }
    try readSignature(item)
    guard let dedup = try item.object("dedup") else { return }
    dedupPointers = try dedup.pointers("by")
    dedupWindow = try dedup.duration("window", min: .milliseconds(1)) ?? .seconds(300)
  }

  private mutating func readSignature(_ item: ManifestObject) throws(Refusal) {
    let header = try item.text("signatureHeader")
    guard let name = try item.string("secret") else {
      if header != nil { throw .required(item.field("secret")) }
      return
    }
    if let refusal = Names.refuse(secret: name, item.field("secret")) { throw refusal }
    guard role == .publisher else { throw .exclusive(item.field("role"), other: "secret") }
    (secret, signatureHeader) = (name, header ?? HookSignature.defaultHeader)
    guard HookSignature.isHeader(signatureHeader) else {
      throw .badName(item.field("signatureHeader"), kind: .header, name: signatureHeader)
    }
  }

  func write(to record: inout RecordWriter) {
    for text in [name, event, description, keyPointer] { record.text(text) }
    record.number(UInt64(role.rawValue) | (secret.isEmpty ? 0 : ModuleRoute.signedBit))
    record.texts(dedupPointers)
    record.duration(dedupWindow)
    for text in [secret, signatureHeader] where !secret.isEmpty { record.text(text) }
  }

  init(from record: inout RecordReader) {
    name = record.text()
    event = record.text()
    description = record.text()
    keyPointer = record.text()
    let number = record.number()
    role = Access.Role(rawValue: Int32(truncatingIfNeeded: number & ~ModuleRoute.signedBit))
    dedupPointers = record.texts()
    dedupWindow = record.duration()
    if number & ModuleRoute.signedBit != 0 {
      (secret, signatureHeader) = (record.text(), record.text())
    }
  }

  /// Compares bytes, because Swift's string equality depends on its Unicode version.
  func isSame(as other: ModuleRoute) -> Bool { message.encoded() == other.message.encoded() }

  var message: Module.Route {
    Module.Route(
      route: name, event: event, role: role, description: description, keyPointer: keyPointer,
      dedupPointers: dedupPointers, dedupWindow: dedupWindow == .zero ? nil : dedupWindow,
      secret: secret, signatureHeader: signatureHeader)
  }

  // MARK: Reading a body

  /// Extracts the event's key from a body. A sender cannot be asked to change its body, so a value
  /// that is too long for a key is truncated, and its hash is appended.
  func key(in payload: Bytes) -> String {
    guard !keyPointer.isEmpty else { return "" }
    let value = ModuleRoute.value(at: keyPointer, in: payload)
    if value.elementsEqual("null".utf8) { return "" }
    let string = value.first == UInt8(ascii: "\"") ? (try? JSON(parsing: value))?.text : nil
    let key = string.flatMap { $0.containsNUL ? nil : $0 } ?? String(decoding: value, as: UTF8.self)
    guard key.utf8.count > ReportRules.maxEventKeyBytes else { return key }
    let hash = RecordID(Hash128(of: Bytes(key.utf8)).low).text
    return key.prefix(bytes: ReportRules.maxEventKeyBytes - hash.utf8.count - 1) + "~" + hash
  }

  /// Returns a hash that is equal for a call and its duplicates, or nil if the route does not
  /// deduplicate. If the body has none of the values, the whole body is hashed, because otherwise
  /// all such calls would be duplicates of the first.
  func fingerprint(of new: NewEvent, module: RecordID) -> Hash128? {
    guard dedupWindow > .zero else { return nil }
    let values = dedupPointers.map { ModuleRoute.value(at: $0, in: new.payload) }
    var record = RecordWriter()
    record.texts([name, event, new.key])
    for value in values { record.hash(Hash128(of: value)) }
    if values.allSatisfy(\.isEmpty) { record.hash(Hash128(of: new.payload)) }
    return Hash128(of: record.bytes, seed: module.rawValue)
  }

  /// Returns the raw JSON text at the pointer, or no bytes if there is no such value.
  private static func value(at pointer: String, in payload: Bytes) -> Bytes {
    var cursor = JSONCursor(payload)
    for step in JSONCursor.steps(ofPointer: pointer) where !cursor.enter(step) { return [] }
    return Bytes(payload[cursor.skipValue()])
  }
}

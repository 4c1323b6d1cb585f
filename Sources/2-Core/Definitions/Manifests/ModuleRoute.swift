package import Messages
package import Units

/// A hook of a module. Calling it publishes the request body as an event.
package struct ModuleRoute: Sendable, Hashable {
  package var name: String
  package var event: String
  var description: String
  package var role = Access.Role.publisher
  /// A JSON pointer to the event's key in the payload, or empty if there is no key.
  var keyPointer: String
  /// The values that identify a duplicate call, as JSON pointers or `headers.NAME`.
  package var dedupPointers: [String] = []
  /// The deduplication window, or zero if every call publishes an event.
  package var dedupWindow = TimeSpan.zero
  /// The name of the secret that calls must be signed with, or empty if callers need `role`
  /// instead.
  package var secret = ""
  var signatureHeader = ""
  /// Unspecified for HMAC, the default.
  var signatureScheme = Module.Route.SignatureScheme.unspecified
  var timestampHeader = ""
  /// The lower-case names of the headers to keep, in addition to `HookHeaders.alwaysKept`.
  package var headers: [String] = []

  /// The bit in the stored role that indicates that a secret follows.
  private static let signedBit: UInt64 = 0x100
  /// The bit in the stored role that indicates that further fields follow.
  private static let headersBit: UInt64 = 0x200
  private static let maxHeaders = 32
  private static let schemes = [
    "hmac", "gitlab-token", "standard-webhooks", "stripe", "slack", "svix",
  ]
  private static let headerPrefix = "headers."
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
    ManifestKey(
      "signatureScheme", .choice(schemes), "`hmac`",
      "How the sender proves that it knows the secret."),
    ManifestKey(
      "timestampHeader", .text(maximum: HookSignature.maxHeaderBytes), "none",
      "The HTTP header with the Unix time that the sender signs before a colon and the body."),
    ManifestKey(
      "headers", .texts, "none",
      """
      Up to \(maxHeaders) HTTP headers that the event keeps, in addition to `X-GitHub-Event` and \
      `X-Gitlab-Event`.
      """),
  ]
  static let dedupKeys = [
    ManifestKey(
      "by", .pointers(max: 8), "the signed message ID, or else the whole body",
      "The values that identify a duplicate call. `headers.NAME` selects an HTTP header."),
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
    try readScheme(item)
    try readHeaders(item)
    guard let dedup = try item.object("dedup") else { return }
    dedupPointers = try dedup.pointers("by") { ModuleRoute.header(in: $0) != nil }
    for name in dedupPointers.compactMap(ModuleRoute.header) {
      try check(header: name, dedup.field("by"))
    }
    dedupWindow = try dedup.duration("window", min: .milliseconds(1)) ?? .seconds(300)
  }

  private mutating func readSignature(_ item: ManifestObject) throws(Refusal) {
    let header = try item.text("signatureHeader")
    guard let name = try item.string("secret") else {
      if header != nil || item.gives("signatureScheme") || item.gives("timestampHeader") {
        throw .required(item.field("secret"))
      }
      return
    }
    if let refusal = Names.refuse(secret: name, item.field("secret")) { throw refusal }
    guard role == .publisher else { throw .exclusive(item.field("role"), other: "secret") }
    (secret, signatureHeader) = (name, header ?? HookSignature.defaultHeader)
    guard HookSignature.isHeader(signatureHeader) else {
      throw .badName(item.field("signatureHeader"), kind: .header, name: signatureHeader)
    }
  }

  private mutating func readScheme(_ item: ManifestObject) throws(Refusal) {
    if let name = try item.text("timestampHeader") {
      guard HookSignature.isHeader(name) else {
        throw .badName(item.field("timestampHeader"), kind: .header, name: name)
      }
      timestampHeader = name
    }
    let word = try item.string("signatureScheme") ?? "hmac"
    guard Self.schemes.contains(word) else {
      throw .unknownMember(item.field("signatureScheme"), allowed: Self.schemes)
    }
    switch word {
    case "gitlab-token":
      (signatureScheme, signatureHeader) = (.gitlabToken, HookHeaders.gitLabToken)
    case "standard-webhooks":
      (signatureScheme, signatureHeader) = (.standardWebhooks, HookHeaders.standardSignature)
    case "stripe": (signatureScheme, signatureHeader) = (.stripe, HookHeaders.stripeSignature)
    case "slack": (signatureScheme, signatureHeader) = (.slack, HookHeaders.slackSignature)
    case "svix": (signatureScheme, signatureHeader) = (.svix, HookHeaders.svixSignature)
    default: return
    }
    for key in ["signatureHeader", "timestampHeader"] where item.gives(key) {
      throw .exclusive(item.field(key), other: "signatureScheme")
    }
  }

  private mutating func readHeaders(_ item: ManifestObject) throws(Refusal) {
    let names = try item.texts("headers") ?? []
    guard names.count <= ModuleRoute.maxHeaders else {
      throw .tooMany(item.field("headers"), count: names.count, maximum: ModuleRoute.maxHeaders)
    }
    for (index, name) in names.enumerated() {
      try check(header: name, item.field("headers/\(index)"))
      headers.append(name.lowercased())
    }
  }

  private func check(header name: String, _ field: String) throws(Refusal) {
    try Bounds.check(text: name, field, Bounds.labelKey)
    guard HookSignature.isHeader(name) else { throw .badName(field, kind: .header, name: name) }
    // With a stored signature, anyone who can read the event could repeat the call.
    let proofs = HookHeaders.credentials + [HookHeaders.gitLabToken, signatureHeader.lowercased()]
    if proofs.contains(name.lowercased()) { throw .badName(field, kind: .keptHeader, name: name) }
  }

  /// Returns the headers of an event, sorted by name. A sender cannot be asked to change its
  /// headers, so long values are truncated.
  package static func keptHeaders(_ names: [String], value: (String) -> String?) -> [Label] {
    Set(HookHeaders.alwaysKept + names).sorted().compactMap { name in
      value(name).map { Label(name, $0.prefix(bytes: Bounds.labelValue)) }
    }
  }

  package func write(to record: inout RecordWriter) {
    for text in [name, event, description, keyPointer] { record.text(text) }
    let hasHeaders = signatureScheme != .unspecified || !timestampHeader.isEmpty || !headers.isEmpty
    let bits: UInt64 =
      (secret.isEmpty ? 0 : ModuleRoute.signedBit) | (hasHeaders ? ModuleRoute.headersBit : 0)
    record.number(UInt64(role.rawValue) | bits)
    record.texts(dedupPointers)
    record.duration(dedupWindow)
    for text in [secret, signatureHeader] where !secret.isEmpty { record.text(text) }
    guard hasHeaders else { return }
    record.number(UInt64(signatureScheme.rawValue))
    record.text(timestampHeader)
    record.texts(headers)
  }

  package init(from record: inout RecordReader) {
    name = record.text()
    event = record.text()
    description = record.text()
    keyPointer = record.text()
    let number = record.number()
    role = Access.Role(rawValue: Int32(truncatingIfNeeded: number & 0xFF))
    dedupPointers = record.texts()
    dedupWindow = record.duration()
    if number & ModuleRoute.signedBit != 0 {
      (secret, signatureHeader) = (record.text(), record.text())
    }
    if number & ModuleRoute.headersBit != 0 {
      signatureScheme = .init(rawValue: Int32(truncatingIfNeeded: record.number()))
      (timestampHeader, headers) = (record.text(), record.texts())
    }
  }

  /// Compares bytes, because Swift's string equality depends on its Unicode version.
  package func isSame(as other: ModuleRoute) -> Bool {
    message.encoded() == other.message.encoded()
  }

  package var message: Module.Route {
    Module.Route(
      route: name, event: event, role: role, description: description, keyPointer: keyPointer,
      dedupPointers: dedupPointers, dedupWindow: dedupWindow == .zero ? nil : dedupWindow,
      secret: secret, signatureHeader: signatureHeader, signatureScheme: signatureScheme,
      timestampHeader: timestampHeader, headers: headers)
  }

  // MARK: Reading a body

  /// Extracts the event's key from a body. A sender cannot be asked to change its body, so a value
  /// that is too long for a key is truncated, and its hash is appended.
  package func key(in payload: Bytes) -> String {
    guard !keyPointer.isEmpty else { return "" }
    let value = ModuleRoute.value(at: keyPointer, in: payload)
    if value.elementsEqual("null".utf8) { return "" }
    let string = value.first == UInt8(ascii: "\"") ? (try? JSON(parsing: value))?.text : nil
    let key = string.flatMap { $0.containsNUL ? nil : $0 } ?? String(decoding: value, as: UTF8.self)
    guard key.utf8.count > ReportRules.maxEventKeyBytes else { return key }
    let hash = RecordID(Hash128(of: Bytes(key.utf8)).low).text
    return key.prefix(bytes: ReportRules.maxEventKeyBytes - hash.utf8.count - 1) + "~" + hash
  }

  /// The location of the message ID that the sender signs and keeps in its retries.
  package var messageID: [String] {
    switch signatureScheme {
    case .standardWebhooks: [ModuleRoute.headerPrefix + HookHeaders.standardID]
    case .svix: [ModuleRoute.headerPrefix + HookHeaders.svixID]
    case .stripe: ["/id"]
    case .slack: ["/event_id"]
    default: []
    }
  }

  /// The lower-case names of the headers that `fingerprint` reads.
  package var dedupHeaders: [String] {
    (dedupPointers + messageID).compactMap { ModuleRoute.header(in: $0)?.lowercased() }
  }

  package static func header(in source: String) -> String? {
    guard source.utf8.starts(with: headerPrefix.utf8) else { return nil }
    return String(decoding: source.utf8.dropFirst(headerPrefix.utf8.count), as: UTF8.self)
  }

  /// Returns the raw JSON text at the pointer, or no bytes if there is no such value.
  package static func value(at pointer: String, in payload: Bytes) -> Bytes {
    var cursor = JSONCursor(payload)
    for step in JSONCursor.steps(ofPointer: pointer) where !cursor.enter(step) { return [] }
    return Bytes(payload[cursor.skipValue()])
  }
}

internal import Messages
internal import Units

/// An administrator's template for a webhook body: JSON with placeholders in its strings. Values
/// are substituted into the parsed document, so no value can change its structure or become a
/// placeholder itself.
public struct BodyTemplate: Hashable, Sendable {
  enum Field: String, CaseIterable {
    case summary, details, log, link, kind, action, key, job, host, execution, error
    case nextStep = "next_step"
    case command, changes, user, description, time
    case localTime = "local_time"
    case id, incident
  }

  private enum Piece {
    case text(Substring)
    case field(Field, maxBytes: Int)
    case secret(String)
  }

  private static let maxPlaceholders = 64
  private static let sizes = 16...16_384

  private let document: JSON
  /// The names of the secrets that the template uses, without duplicates.
  public let secretNames: [String]

  public init(_ text: String) throws(SendFailure) {
    do {
      document = try JSON(parsing: text)
    } catch {
      throw SendFailure(
        message: "the template is not valid JSON (\(error)); placeholders belong inside strings")
    }
    var (names, count) = (Set<String>(), 0)
    for text in document.strings {
      for piece in try BodyTemplate.pieces(of: text) {
        if case .secret(let name) = piece { names.insert(name) }
        if case .text = piece { continue }
        count += 1
      }
    }
    guard count <= BodyTemplate.maxPlaceholders else {
      throw SendFailure(
        message:
          "the template has \(count) placeholders; the limit is \(BodyTemplate.maxPlaceholders)")
    }
    secretNames = names.sorted()
  }

  func body(of message: NotificationMessage, secrets: [String: String]) -> Bytes {
    let filled = document.mapStrings { text in
      // This cannot fail, because `init` has already parsed every string.
      ((try? BodyTemplate.pieces(of: text)) ?? []).map { piece in
        switch piece {
        case .text(let text): String(text)
        case .secret(let name): secrets[name] ?? ""
        case .field(let field, let maxBytes): BodyTemplate.text(field, of: message, maxBytes)
        }
      }.joined()
    }
    return Bytes(filled.encoded.utf8)
  }

  // MARK: Parsing

  private static func pieces(of text: String) throws(SendFailure) -> [Piece] {
    var (pieces, rest) = ([Piece](), text[...])
    while let open = rest.firstRange(of: "{{") {
      guard let close = rest[open.upperBound...].firstRange(of: "}}") else {
        throw SendFailure(
          message: "the template has a '{{' without a closing '}}' in the same string")
      }
      pieces.append(.text(rest[..<open.lowerBound]))
      pieces.append(try placeholder(rest[open.upperBound..<close.lowerBound]))
      rest = rest[close.upperBound...]
    }
    return pieces + [.text(rest)]
  }

  private static func placeholder(_ text: Substring) throws(SendFailure) -> Piece {
    let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let shown = "{{\(PlainText.line(String(text), maxBytes: 60))}}"
    if parts[0] == "secret", parts.count == 2, !parts[1].isEmpty {
      return .secret(String(parts[1]))
    }
    guard let field = Field(rawValue: String(parts[0])) else {
      let known = Field.allCases.map(\.rawValue).joined(separator: ", ")
      throw SendFailure(
        message: "unknown placeholder \(shown): use one of \(known) or secret:NAME, without spaces")
    }
    guard parts.count == 2 else { return .field(field, maxBytes: sizes.upperBound) }
    guard field != .action, let size = Int(parts[1]), sizes.contains(size) else {
      throw SendFailure(
        message: """
          invalid size in \(shown): use \(sizes.lowerBound) to \(sizes.upperBound) bytes (the \
          action placeholder takes no size)
          """)
    }
    return .field(field, maxBytes: size)
  }

  // MARK: Values

  private static func text(_ field: Field, of message: NotificationMessage, _ maxBytes: Int)
    -> String
  {
    let text = value(field, of: message)
    // Chat services would end a code block at three backticks, and Google Chat reads `<users/` as a
    // mention.
    var bytes = Bytes(text.utf8)
    bytes.replace("```".utf8, with: "'''".utf8)
    bytes.replace("<users/".utf8, with: "< users/".utf8)
    let safe = String(decoding: bytes, as: UTF8.self)
    guard field == .log, bytes.count > maxBytes else {
      return PlainText.start(of: safe, maxBytes: maxBytes)
    }
    return PlainText.end(of: bytes, maxBytes: maxBytes)
  }

  private static func value(_ field: Field, of message: NotificationMessage) -> String {
    guard let notification = message.single else { return digestValue(field, of: message) }
    return switch field {
    case .summary: message.headline
    case .id: message.headerID
    case .details: (notification.notes + notification.rows).joined(separator: "\n")
    case .log: notification.shownLog
    case .link: notification.shownLink
    case .kind: notification.kind.rawValue
    case .action: notification.kind == .recovered ? "resolve" : "trigger"
    case .key: key(of: notification, in: message)
    case .incident: notification.incidentID
    case .job: notification.job
    case .host: notification.host
    case .execution: notification.execution
    case .error: notification.shownError
    case .nextStep: notification.nextStep
    case .command: notification.shownCommand
    case .changes: notification.shownChanges
    case .user: notification.user
    case .description: notification.shownDescription
    case .time: notification.time.description
    case .localTime: notification.shownTime
    }
  }

  private static func digestValue(_ field: Field, of message: NotificationMessage) -> String {
    switch field {
    case .summary: message.headline
    case .id: message.headerID
    case .details:
      (message.commandLines + message.notifications.map(\.listLine)).joined(separator: "\n")
    case .link: message.notifications.first?.shownLink ?? ""
    case .kind: "digest"
    case .action: "trigger"
    case .key: "carillon/\(message.headerID)"
    case .time: message.notifications.map(\.time).max()?.description ?? ""
    case .localTime: message.notifications.last?.shownTime ?? ""
    default: ""
    }
  }

  /// Returns the deduplication key. A job's alerts and its recovery share one key, so that the
  /// recovery resolves the incident. Other notifications must neither join that incident nor be
  /// resolved with it. A finding and its end share a key that no job's name can produce.
  private static func key(of notification: NotificationContent, in message: NotificationMessage)
    -> String
  {
    // Several clusters may page the same service about jobs of the same name.
    let cluster =
      notification.incident.flatMap { $0.cluster.isEmpty ? nil : "-\($0.cluster)" } ?? ""
    return switch notification.kind {
    case .output, .approvalWanted, .summary, .test:
      "carillon/\(notification.job)/\(message.headerID)"
    default:
      notification.isFinding
        ? "carillon-cluster\(cluster)/\(notification.incidentID)"
        : "carillon\(cluster)/\(notification.job)"
    }
  }
}

extension JSON {
  /// All string values in the document, excluding member names.
  fileprivate var strings: [String] {
    switch self {
    case .string(let text): [text]
    case .array(let items): items.flatMap(\.strings)
    case .object(let members): members.flatMap(\.value.strings)
    case .null, .bool, .number: []
    }
  }

  fileprivate func mapStrings(_ change: (String) -> String) -> JSON {
    switch self {
    case .string(let text): .string(change(text))
    case .array(let items): .array(items.map { $0.mapStrings(change) })
    case .object(let members): .object(members.map { Member($0.key, $0.value.mapStrings(change)) })
    case .null, .bool, .number: self
    }
  }
}

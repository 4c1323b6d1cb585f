import MessageSchema
public import Messages
import Synchronization
public import Units

/// The overall size limit for the strings in a request. It ensures that later code never hashes,
/// counts or quotes a name of several megabytes. Most fields also have a lower limit, which apply
/// checks.
public enum TextBound {
  public static let maxBytes = 64 << 10

  /// Apply truncates these fields instead, because rejecting a report would lose the outcome of its
  /// attempt.
  private static let cutFields: Set = [
    "carillon.v1.Fail.error", "carillon.v1.Fail.reason", "carillon.v1.AttemptReport.unenforced",
    "carillon.v1.CloseSessionRequest.reason", "carillon.v1.WorkRequest.Goodbye.reason",
  ]

  /// Rejects a request that contains a longer string. Only fields that exceed the limit are
  /// examined.
  public static func check(_ request: Bytes, of method: Messages.Method) throws(Failure) {
    guard request.count > maxBytes, !method.request.hasPrefix("carillon.internal."),
      let (path, bytes) = longText(in: request[...], method.request, depth: 1)
    else { return }
    throw .field(
      path, .fieldInvalid,
      "the value is \(bytes) bytes long, but text fields are limited to \(maxBytes) bytes")
  }

  private static func longText(
    in message: ArraySlice<UInt8>, _ type: String, depth: Int
  ) -> (path: String, bytes: Int)? {
    guard depth <= Codec.depthLimit else { return nil }
    let fields = layout(of: type)
    var reader = FieldReader(message)
    while reader.next() {
      guard reader.isBlob, case let content = reader.blob(), content.count > maxBytes,
        let field = fields[reader.field]
      else { continue }
      guard let inner = field.message else { return (field.name, content.count) }
      if let (path, bytes) = longText(in: content, inner, depth: depth + 1) {
        return ("\(field.name).\(path)", bytes)
      }
    }
    return nil
  }

  // MARK: Descriptors

  private struct Field: Sendable {
    var name: String
    /// The field's message type, or nil if the field is a string.
    var message: String?
  }

  /// A cache with at most one entry for each message type of the API.
  private static let layouts = Mutex<[String: [UInt64: Field]]>([:])

  /// Returns a message's nested messages and size-limited strings by field number. This runs on the
  /// event loop, so it reads only one descriptor. Reading all of them can take longer than an
  /// election timeout. The numbers below come from descriptor.proto.
  private static func layout(of type: String) -> [UInt64: Field] {
    if let known = layouts.withLock({ $0[type] }) { return known }
    var fields: [UInt64: Field] = [:]
    for field in descriptor(of: type)?.messages(2) ?? [] {
      let (name, inner) = (field.text(1), String(field.text(6).dropFirst()))
      let (isText, isMessage) = (field.number(5) == 9, field.number(5) == 11)
      guard isMessage || isText && !cutFields.contains("\(type).\(name)") else { continue }
      fields[field.number(3)] = Field(name: name, message: isMessage ? inner : nil)
    }
    layouts.withLock { $0[type] = fields }
    return fields
  }

  private static func descriptor(of type: String) -> WireView? {
    guard let dot = type.lastIndex(of: ".") else { return nil }
    let (scope, name) = (String(type[..<dot]), type[dot...].dropFirst())
    if let outer = descriptor(of: scope) { return outer.messages(3).first { $0.text(1) == name } }
    guard let file = Descriptors.file(declaring: type).flatMap({ Descriptors.file(named: $0) })
    else { return nil }
    return WireView(file).messages(4).first { $0.text(1) == name }
  }
}

public import Messages
public import Units

/// The one bound on the texts of a request. Behind it nobody hashes, counts or quotes a name of
/// megabytes. Most fields have a lower limit of their own, which apply checks.
public enum TextBound {
  public static let maxBytes = 64 << 10

  /// Apply cuts these, because a refused report would lose the outcome of its attempt.
  private static let cutFields: Set = [
    "carillon.v1.Fail.error", "carillon.v1.Fail.reason", "carillon.v1.AttemptReport.unenforced",
    "carillon.v1.CloseSessionRequest.reason", "carillon.v1.WorkRequest.Goodbye.reason",
  ]

  /// Refuses a request with a longer text. It looks only into fields that are longer than the bound.
  public static func check(_ request: Bytes, of method: Messages.Method) throws(Failure) {
    guard request.count > maxBytes, !method.request.hasPrefix("carillon.internal."),
      let (path, bytes) = longText(in: request[...], method.request, depth: 1)
    else { return }
    throw .field(
      path, .fieldInvalid, "it has \(bytes) bytes, and no text may have over \(maxBytes)")
  }

  private static func longText(
    in message: ArraySlice<UInt8>, _ type: String, depth: Int
  ) -> (path: String, bytes: Int)? {
    guard depth <= Codec.depthLimit, let fields = layouts[type] else { return nil }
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
    /// Nil for a text.
    var message: String?
  }

  /// The fields that hold bounded texts or messages, by the name of their message and their number.
  /// The numbers below are those of descriptor.proto.
  private static let layouts: [String: [UInt64: Field]] = {
    var layouts: [String: [UInt64: Field]] = [:]
    func add(_ descriptor: EncodedMessage, in scope: String) {
      let type = "\(scope).\(descriptor.text(1))"
      for field in descriptor.messages(2) {
        let (name, inner) = (field.text(1), String(field.text(6).dropFirst()))
        let (isText, isMessage) = (field.number(5) == 9, field.number(5) == 11)
        guard isMessage || isText && !cutFields.contains("\(type).\(name)") else { continue }
        layouts[type, default: [:]][field.number(3) ?? 0] = Field(
          name: name, message: isMessage ? inner : nil)
      }
      for nested in descriptor.messages(3) { add(nested, in: type) }
    }
    for name in Descriptors.fileNames {
      let file = EncodedMessage(Descriptors.file(named: name) ?? [])
      for message in file.messages(4) { add(message, in: file.text(2)) }
    }
    return layouts
  }()
}

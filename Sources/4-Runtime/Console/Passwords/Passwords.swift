import Masking
import Messages
import Units

/// Hides passwords on pages: values that a schema marks, values of password-like keys, and the
/// patterns that workers mask by default. The API still returns them to every viewer.
struct Passwords: Sendable {
  private var schemas: [PasswordSchema] = []

  init(schemas sources: [Bytes] = []) { schemas = sources.compactMap { PasswordSchema($0) } }

  init(_ schemas: [PasswordSchema]) { self.schemas = schemas }

  static func hiding(inText text: String) -> String { Masker().mask(text) }

  static func hiding(_ value: String, named name: String) -> String {
    Masker().mask(value, named: name)
  }

  static func hiding(inVariables variables: [Label]) -> [Label] {
    variables.map { Label($0.key, hiding($0.value, named: $0.key)) }
  }

  /// Hides passwords in text with one `NAME=VALUE` per line.
  static func hiding(inVariables text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      if let label = FormValues.quotedLabel(String(line)) {
        return FormValues.text(of: hiding(inVariables: [label]))
      }
      guard let sign = line.firstIndex(of: "=") else { return hiding(inText: String(line)) }
      let (name, value) = (String(line[..<sign]), String(line[line.index(after: sign)...]))
      return "\(name)=\(hiding(value, named: name))"
    }.joined(separator: "\n")
  }

  /// Hides passwords in a manifest. The payloads of its schedules are checked against their jobs'
  /// schemas.
  static func hiding(inManifest bytes: Bytes) -> Bytes {
    guard
      case .array(let handlers)? = (try? JSON(parsing: bytes))?.value(
        at: "/capabilities/jobs/handlers")
    else { return Passwords().hiding(in: bytes) }
    let schemas = handlers.enumerated().compactMap { index, handler in
      PasswordSchema(
        Bytes((handler["payloadSchema"]?.encoded ?? "").utf8),
        under: ["capabilities", "jobs", "handlers", "\(index)", "schedules", nil, "payload"])
    }
    return Passwords(schemas).hiding(in: bytes)
  }

  func hiding(in text: String) -> String {
    let bytes = Bytes(text.utf8)
    let shown = hiding(in: bytes)
    return shown == bytes ? text : Payload(shown).text ?? ""
  }

  /// Returns the bytes unchanged if they contain no password.
  func hiding(in bytes: Bytes) -> Bytes {
    guard let json = try? JSON(parsing: bytes) else {
      // The node also accepts JSON with duplicate keys, to which no schema can be applied here.
      if !schemas.isEmpty, !bytes.isEmpty { return Bytes(Masker.marker.utf8) }
      return String(validating: bytes, as: UTF8.self).map { Bytes(Self.hiding(inText: $0).utf8) }
        ?? bytes
    }
    let shown = Masker().mask(schemas.reduce(json) { $1.hiding(in: $0) })
    return shown == json ? bytes : Bytes(shown.encoded.utf8)
  }
}

package import Messages
package import Units

/// Hides passwords on the console's pages and in the responses to viewers: values that a schema marks,
/// values of password-like keys, and the patterns that workers mask by default.
package struct Passwords: Sendable {
  private var schemas: [PasswordSchema] = []

  package init(schemas sources: [Bytes] = []) {
    schemas = sources.compactMap { PasswordSchema($0) }
  }

  package init(_ schemas: [PasswordSchema]) { self.schemas = schemas }

  /// For the payload of a listener's run, which contains the payload of its event. The job's parameters
  /// also take their values from there.
  package init(_ own: [PasswordSchema], forEvent types: [PasswordSchema]) {
    schemas = own
    for var schema in own + types {
      schema.path = ["payload"]
      schemas.append(schema)
    }
  }

  package static func hiding(inText text: String) -> String { Masker().mask(text) }

  package static func hiding(_ value: String, named name: String) -> String {
    Masker().mask(value, named: name)
  }

  package static func hiding(inVariables variables: [Label]) -> [Label] {
    variables.map { Label($0.key, hiding($0.value, named: $0.key)) }
  }

  /// Hides passwords in a manifest. The payloads of its schedules are checked against their jobs'
  /// schemas.
  package static func hiding(inManifest bytes: Bytes) -> Bytes {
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

  /// Hides the passwords among the parameters of a run.
  package func hiding(inParameters all: [Label]) -> [Label] {
    Self.hiding(inVariables: all).map { one in
      schemas.contains { $0.path.isEmpty && $0.marks(one.key) }
        ? Label(one.key, Masker.marker) : one
    }
  }

  /// Returns the bytes unchanged if they contain no password.
  package func hiding(in bytes: Bytes) -> Bytes {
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

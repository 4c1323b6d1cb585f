internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Rejects the methods and fields that the active machine version does not support, and names them.
/// It runs before every command, because another build could act on such a field once it is in the
/// log.
enum VersionCheck {
  /// Returns the reason why a request is rejected at `version`, or nil if it is accepted.
  static func refusal(
    of request: Bytes, _ method: Messages.Method, at version: UInt32
  ) -> Failure? {
    guard let since = method.since else {
      return Failure(
        .internal, .internalError,
        "internal error: the read-only method \(method.name) was submitted as a command")
    }
    guard since <= version else { return failure(of: method, since: since, at: version) }
    let fields = method.requestRules.unsupportedFields(in: request, at: version)
    if fields.first?.cause == .malformed {
      return Failure(
        .invalidArgument, .messageMalformed,
        "the request is not a valid protobuf message, or is nested too deeply")
    }
    return fields.isEmpty ? nil : failure(fields, version)
  }

  static func failure(of method: Messages.Method, since: UInt32, at version: UInt32) -> Failure {
    var failure = Failure(.unimplemented, .unimplemented, "this feature \(newer(since, version))")
    failure.metadata = [Failure.Entry("method", method.path)]
    return failure
  }

  static func failure(_ fields: [UnsupportedField], _ version: UInt32) -> Failure {
    // A deleted field and an unknown enum number are the caller's mistakes.
    let areInvalid = fields.allSatisfy { field in
      if case .deleted = field.cause { return true }
      return field.cause == .unknown && field.value != nil
    }
    var sentences: [String] = []
    let unsupported = fields.filter { $0.cause == .unsupported }
    if !unsupported.isEmpty {
      sentences.append("this release does not support \(list(unsupported)): omit it")
    }
    let unknown = fields.filter { $0.cause == .unknown }
    if !unknown.isEmpty {
      sentences.append(
        "this release does not recognize \(list(unknown)): omit it, or upgrade the cluster first")
    }
    for field in fields {
      if case .deleted(let advice) = field.cause {
        sentences.append("\(field.path) was removed. \(advice.dropLast())")
      }
      guard case .newer(let since) = field.cause else { continue }
      sentences.append("\(name(field)) \(newer(since, version))")
    }
    // If an upgrade alone would make the request valid, the caller has not made a mistake.
    let needed = fields.compactMap { field -> UInt32? in
      if case .newer(let since) = field.cause { since } else { nil }
    }
    let upgrade = needed.count == fields.count ? needed.max() : nil
    return Failure(
      areInvalid ? .invalidArgument : .unimplemented, areInvalid ? .fieldInvalid : .unimplemented,
      sentences.joined(separator: "; "),
      violations: fields.map {
        FieldViolation(field: $0.path, description: description($0))
      }, metadata: upgrade.map { [Failure.Entry("required_machine_version", "\($0)")] } ?? [])
  }

  static func newer(_ since: UInt32, _ version: UInt32) -> String {
    """
    requires machine version \(since), but the cluster is at version \(version): upgrade all \
    nodes first
    """
  }

  private static func description(_ field: UnsupportedField) -> String {
    let subject = field.value.map { "\($0): " } ?? ""
    return switch field.cause {
    case .unsupported: "\(subject)not supported by this release"
    case .deleted(let advice): "was removed. \(advice)"
    case .newer(let since): "\(subject)requires machine version \(since)"
    case .unknown: "\(subject)not recognized by this release"
    case .malformed: "not valid protobuf"
    }
  }

  private static func list(_ fields: [UnsupportedField]) -> String {
    fields.map { name($0) }.joined(separator: ", ")
  }

  private static func name(_ field: UnsupportedField) -> String {
    field.value.map { "\(field.path) \($0)" } ?? field.path
  }
}

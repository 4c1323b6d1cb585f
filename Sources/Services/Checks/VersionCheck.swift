internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Runs before every command, and refuses by name what the machine version in force does not act
/// on. In the log another build could act on it.
enum VersionCheck {
  /// Why a request is refused at `version`; nil if it is accepted.
  static func refusal(
    of request: Bytes, _ method: Messages.Method, at version: UInt32
  ) -> Failure? {
    guard let since = method.since else {
      return Failure(
        .internal, .internalError, "\(method.name) changes no state, so it is no command")
    }
    guard since <= version else {
      var failure = Failure(
        .unimplemented, .unimplemented, "\(method.name) \(newer(since, version))")
      failure.metadata = [Failure.Entry("method", method.path)]
      return failure
    }
    // Release 0.1.0 ignored unknown fields, so they are still ignored at the versions that it knows.
    let fields = method.requestRules.unsupportedFields(
      in: request, at: version, countsUnknown: version >= .v3)
    if fields.first?.cause == .malformed {
      return Failure(
        .invalidArgument, .messageMalformed,
        "the request is no valid protobuf message, or nested too deeply")
    }
    return fields.isEmpty ? nil : failure(fields, version)
  }

  static func failure(_ fields: [UnsupportedField], _ version: UInt32) -> Failure {
    // Unknown enum numbers were always an invalid argument, and clients may rely on that.
    let areInvalid = fields.allSatisfy { $0.cause == .unknown && $0.value != nil }
    var sentences: [String] = []
    let unsupported = fields.filter { $0.cause == .unsupported }
    if !unsupported.isEmpty {
      sentences.append("this version does not support \(list(unsupported)): leave it out")
    }
    let unknown = fields.filter { $0.cause == .unknown }
    if !unknown.isEmpty {
      sentences.append(
        "this build does not know \(list(unknown)): leave it out, or upgrade the cluster first")
    }
    for field in fields {
      if case .deprecated(let reason) = field.cause {
        sentences.append(
          "\(name(field)) is deprecated. \(reason.hasSuffix(".") ? reason.dropLast() : reason[...])"
        )
      }
      guard case .newer(let since) = field.cause else { continue }
      sentences.append("\(name(field)) \(newer(since, version))")
    }
    // If an upgrade alone makes the request valid, the caller has made no mistake.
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
    "exists since machine version \(since), and the cluster is at \(version): it works once all nodes "
      + "run the newer release"
  }

  private static func description(_ field: UnsupportedField) -> String {
    let subject = field.value.map { "\($0): " } ?? ""
    return switch field.cause {
    case .unsupported: "\(subject)not supported by this version"
    case .deprecated(let reason): "\(subject)deprecated. \(reason)"
    case .newer(let since): "\(subject)exists since machine version \(since)"
    case .unknown: "\(subject)not known to this build"
    case .malformed: "no valid protobuf"
    }
  }

  private static func list(_ fields: [UnsupportedField]) -> String {
    fields.map { name($0) }.joined(separator: ", ")
  }

  private static func name(_ field: UnsupportedField) -> String {
    field.value.map { "\(field.path) \($0)" } ?? field.path
  }
}

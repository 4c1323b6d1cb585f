public import Units

/// Converts a failure to and from `google.rpc.Status`, which is sent in `grpc-status-details-bin`.
extension Failure {
  /// The domain of every `ErrorInfo` detail that Carillon sends.
  public static let domain = "carillon"

  /// The failure as a status. Its details are an `ErrorInfo`, followed by `BadRequest`, `RetryInfo`
  /// and `Help` if they have any content.
  public var status: Google.Status {
    var details: [Google.AnyMessage] = [
      Failure.detail(
        Google.ErrorInfo(
          reason: reason.rawValue, domain: Failure.domain,
          metadata: metadata.map { Label($0.key, $0.value) }))
    ]
    if !violations.isEmpty {
      let violations = violations.map {
        Google.BadRequest.FieldViolation(field: $0.field, description: $0.description)
      }
      details.append(Failure.detail(Google.BadRequest(fieldViolations: violations)))
    }
    if let retryAfter {
      details.append(Failure.detail(Google.RetryInfo(retryDelay: retryAfter)))
    }
    if let hint {
      let link = Google.Help.Link(description: hint)
      details.append(Failure.detail(Google.Help(links: [link])))
    }
    return Google.Status(code: Int32(code.rawValue), message: message, details: details)
  }

  /// The bytes of `grpc-status-details-bin`.
  public var statusDetails: Bytes { status.encoded() }

  /// Creates a failure from a peer's status, omitting unknown details. An unknown reason becomes
  /// `INTERNAL`, and is kept in the metadata under `reason`. A code that is out of range becomes
  /// `unknown`.
  public init(_ status: Google.Status) {
    let code = UInt8(exactly: status.code).flatMap(StatusCode.init(rawValue:)) ?? .unknown
    self.init(code, .internalError, status.message)
    for detail in status.details {
      let name = detail.typeUrl.split(separator: "/").last.map(String.init) ?? ""
      switch name {
      case Google.ErrorInfo.typeName:
        guard let info = try? Google.ErrorInfo(decoding: detail.value) else { continue }
        metadata = info.metadata.map { Entry($0.key, $0.value) }
        if info.domain == Failure.domain, let known = Reason(rawValue: info.reason) {
          reason = known
        } else {
          metadata.append(Entry("reason", info.reason))
        }
      case Google.BadRequest.typeName:
        guard let request = try? Google.BadRequest(decoding: detail.value) else { continue }
        violations = request.fieldViolations.map {
          FieldViolation(field: $0.field, description: $0.description)
        }
      case Google.RetryInfo.typeName:
        retryAfter = (try? Google.RetryInfo(decoding: detail.value))?.retryDelay
      case Google.Help.typeName:
        hint = (try? Google.Help(decoding: detail.value))?.links.first?.description
      default: continue
      }
    }
  }

  /// Creates a failure from `grpc-status`, `grpc-message` and, if it is present and valid,
  /// `grpc-status-details-bin`.
  public init(code: StatusCode, message: String, details: Bytes?) {
    guard let details, let status = try? Google.Status(decoding: details) else {
      self.init(code, .internalError, message)
      return
    }
    self.init(status)
    // The code in the trailer takes precedence over the one in the details.
    self.code = code
    if self.message.isEmpty { self.message = message }
  }

  private static func detail<Message: WireMessage>(_ message: Message) -> Google.AnyMessage {
    Google.AnyMessage(
      typeUrl: "type.googleapis.com/\(Message.typeName)", value: message.encoded())
  }
}

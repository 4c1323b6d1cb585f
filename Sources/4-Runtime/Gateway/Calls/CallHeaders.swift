package import Client
import GRPC
package import HTTPTypes
import Messages
import Units

extension HTTPField.Name {
  static let idempotencyKey = named("Idempotency-Key")
  static let idempotencyTTL = named("Idempotency-TTL")
  static let timeout = named("Carillon-Timeout")
  static let read = named("Carillon-Read")
  static let minIndex = named("Carillon-Min-Index")
  static let traceparent = named("Traceparent")
  static let lastEventID = named("Last-Event-ID")
  static let link = named("Link")
  static let fetchSite = named("Sec-Fetch-Site")

  package static func named(_ name: String) -> HTTPField.Name {
    guard let name = HTTPField.Name(name) else {
      preconditionFailure("'\(name)' is not a valid header name")
    }
    return name
  }
}

extension HTTPFields {
  private static let trailers = [
    "Carillon-Index", "Carillon-Term", "Carillon-Node", "Carillon-Leader", "Carillon-Trace-Id",
  ].map(HTTPField.Name.named)

  mutating func append(trailers: Metadata) {
    trailers.forEach { key, value in
      guard let name = HTTPFields.trailers.first(where: { $0.canonicalName == key }) else { return }
      append(HTTPField(name: name, value: value))
    }
  }

  /// Returns the value of a header that must not be repeated.
  func single(_ name: HTTPField.Name) throws(Failure) -> String? {
    var found: String?
    for field in self where field.name == name {
      guard found == nil else {
        throw .field(name.rawName, .fieldInvalid, "the header is given more than once")
      }
      found = field.value
    }
    return found
  }
}

extension CallOptions {
  static let defaultTimeout = TimeSpan.seconds(30)
  static let maxTimeout = TimeSpan.hours(1)
  /// The headers that are forwarded to the node. No others are, because nodes use the remaining
  /// metadata to tell each other who the caller is.
  private static let passed: [HTTPField.Name] = [
    .authorization, .read, .minIndex, .traceparent, .idempotencyTTL,
  ]

  /// Creates the options for a call to the gateway's own node.
  package init(gatewayRead isRead: Bool) {
    self.init()
    self.isRead = isRead
    followsLeader = false
    endsWithTask = true
    // The node itself waits for a leader and forwards the call. The second attempt covers a lost
    // connection.
    retry.attempts = 2
    retry.hedge = nil
    retry.waitsForQuota = false
  }

  /// Creates the options for a call on behalf of the client that sent these headers.
  init(passing headers: HTTPFields, isRead: Bool) throws(Failure) {
    self.init(gatewayRead: isRead)
    for name in CallOptions.passed {
      guard let value = try CallOptions.printable(name, in: headers) else { continue }
      metadata.add(name.canonicalName, value, isVolatile: true)
    }
    idempotencyKey = try CallOptions.printable(.idempotencyKey, in: headers)
    timeout = CallOptions.defaultTimeout
    guard let text = try headers.single(.timeout) else { return }
    guard let duration = TimeSpan(text: text), duration > .zero, duration <= CallOptions.maxTimeout
    else {
      throw .field(
        HTTPField.Name.timeout.rawName, .fieldInvalid,
        """
        invalid duration '\(text.prefix(bytes: 40))': use a number and a unit, such as 90s, up \
        to 1h
        """)
    }
    timeout = duration
  }

  mutating func pass(toHook headers: HTTPFields) {
    var all = HookHeaders()
    for header in headers { all.add(header.name.canonicalName, header.value) }
    metadata.add(HookHeaders.metadataKey, all.metadata, isVolatile: true)
    let found = headers.compactMap { HookSignature(header: $0.name.canonicalName, value: $0.value) }
    if !found.isEmpty {
      metadata.add(HookSignature.metadataKey, HookSignature.metadata(found), isVolatile: true)
    } else if HookHeaders.proofs.contains(where: { all[$0] != nil }) {
      metadata.add(HookSignature.metadataKey, HookSignature.inHeaders)
    }
  }

  private static func printable(
    _ name: HTTPField.Name, in headers: HTTPFields
  ) throws(Failure) -> String? {
    guard let value = try headers.single(name) else { return nil }
    guard value.utf8.count <= 1_024, Metadata.isLegal(value: value) else {
      throw .field(
        name.rawName, .fieldInvalid,
        "the value must be printable ASCII and at most 1,024 bytes long")
    }
    return value
  }
}

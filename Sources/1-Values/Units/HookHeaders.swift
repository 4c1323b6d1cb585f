/// The HTTP headers of a call to a hook. Only the leader knows which of them a route needs, so they
/// travel in the call's metadata. Unlike the request, metadata never reaches the log, and may differ
/// between the retries of one call.
public struct HookHeaders: Hashable, Sendable {
  public static let metadataKey = "hook-headers"
  /// The metadata key with which the gateway passes on a call that it has rejected, to have it counted.
  public static let rejectedKey = "hook-rejected"
  public static let gitHubEvent = "x-github-event"
  public static let gitLabToken = "x-gitlab-token"
  public static let standardID = "webhook-id"
  public static let standardTimestamp = "webhook-timestamp"
  public static let standardSignature = "webhook-signature"
  public static let svixID = "svix-id"
  public static let svixSignature = "svix-signature"
  public static let stripeSignature = "stripe-signature"
  public static let slackSignature = "x-slack-signature"
  /// The headers that authenticate a sender, other than those with a plain HMAC.
  public static let proofs = [
    gitLabToken, standardSignature, svixSignature, stripeSignature, slackSignature,
  ]
  /// The headers that every route keeps.
  public static let alwaysKept = [gitHubEvent, "x-gitlab-event"]
  /// The headers that are never forwarded.
  public static let credentials = ["authorization", "proxy-authorization", "cookie"]
  /// In base64, this takes half of the size that a node allows for a call's metadata.
  public static let maxBytes = 6 << 10

  /// The values by the lower-case names of their headers.
  private var values: [String: String] = [:]

  public init() {}

  /// Reads the base64 form of lines such as `name:value`, and ignores anything else.
  public init(metadata: String) {
    for line in (Base64.decode(Bytes(metadata.utf8)[...]) ?? []).split(separator: 0x0A) {
      guard let colon = line.firstIndex(of: UInt8(ascii: ":")) else { continue }
      add(
        String(decoding: line[..<colon], as: UTF8.self),
        String(decoding: line[(colon + 1)...], as: UTF8.self))
    }
  }

  public subscript(name: String) -> String? { values[name.lowercased()] }

  /// Adds a header. The values of a repeated header are joined (RFC 9110, section 5.3).
  public mutating func add(_ name: String, _ value: String) {
    let name = name.lowercased()
    guard HookSignature.isHeader(name), !HookHeaders.credentials.contains(name),
      !value.utf8.contains(where: { $0 == 0 || $0 == 0x0A })
    else { return }
    values[name] = values[name].map { "\($0), \(value)" } ?? value
  }

  /// The headers as a metadata value. The longest are left out if there are too many bytes.
  public var metadata: String {
    let lines = values.map { "\($0.key):\($0.value)\n" }
    var text = Bytes()
    for line in lines.sorted(by: { ($0.utf8.count, $0) < ($1.utf8.count, $1) })
    where text.count + line.utf8.count <= HookHeaders.maxBytes {
      text += line.utf8
    }
    return String(decoding: Base64.encode(text), as: UTF8.self)
  }
}

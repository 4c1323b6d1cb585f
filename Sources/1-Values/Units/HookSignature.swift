/// The HMAC-SHA256 of a hook's body, with the HTTP header that carried it. Only the leader knows
/// which header a route expects. So the gateway forwards every header that looks like a signature,
/// as a comma-separated list of `header:value`.
public struct HookSignature: Hashable, Sendable {
  public static let metadataKey = "hook-signature"
  /// The header that GitHub uses.
  public static let defaultHeader = "X-Hub-Signature-256"
  public static let maxHeaderBytes = 64
  /// The metadata value of a call whose signature is among its `HookHeaders`.
  public static let inHeaders = "in-headers"
  private static let maxCount = 8

  /// The name of the header, in lower case.
  public let header: String
  public let code: Bytes

  public init(header: String, code: Bytes) {
    self.header = header.lowercased()
    self.code = code
  }

  /// - Parameter value: 32 bytes in hexadecimal or base64, with an optional `sha256=` or `v1=` prefix.
  ///   Of a comma-separated list, such as PagerDuty's, the first item is read.
  public init?(header: String, value: String) {
    let label = ["sha256=", "v1="].first(where: value.hasPrefix) ?? ""
    let text = Bytes(
      value.utf8.dropFirst(label.count).prefix(65).prefix { $0 != UInt8(ascii: ",") })
    let digits = text.compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
    let code: Bytes? =
      text.count == 64 && digits.count == 64
      ? (0..<32).map { (i: Int) in UInt8(digits[2 * i] << 4 | digits[2 * i + 1]) }
      : Base64.decode(text[...])
    guard let code, code.count == 32, HookSignature.isHeader(header) else { return nil }
    self.init(header: header, code: code)
  }

  /// Finds the signature for `header` in a call's metadata.
  public init?(header: String, in metadata: String) {
    let start = header.lowercased() + ":"
    let items = metadata.split(separator: ",", maxSplits: HookSignature.maxCount)
    guard let item = items.first(where: { $0.lowercased().hasPrefix(start) }) else { return nil }
    self.init(header: header, value: String(item.dropFirst(start.count)))
  }

  public static func metadata(_ signatures: [HookSignature]) -> String {
    signatures.prefix(maxCount)
      .map { "\($0.header):\(String(decoding: Base64.encode($0.code), as: UTF8.self))" }
      .joined(separator: ",")
  }

  /// Returns the keys that a secret stands for in Standard Webhooks, or none if it is malformed. A
  /// secret without `whsec_` is the key itself. The standard's libraries decode such a secret as
  /// base64 too, so it stands for both keys if it is valid base64.
  public static func standardKeys(of secret: Bytes) -> [Bytes] {
    let prefix = "whsec_".utf8
    let hasPrefix = secret.starts(with: prefix)
    let digits = secret.dropFirst(hasPrefix ? prefix.count : 0).filter { $0 > 0x20 }
    let keys: [Bytes] = [hasPrefix ? [] : secret, Base64.decode(digits[...]) ?? []]
    return keys.filter { !$0.isEmpty }
  }

  public static func isHeader(_ name: String) -> Bool {
    (1...maxHeaderBytes).contains(name.utf8.count)
      && name.utf8.allSatisfy {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0 | 0x20)
          || "0123456789-_".utf8.contains($0)
      }
  }
}

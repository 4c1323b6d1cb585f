package import Units

/// Reads tokens and bindings from requests, and makes all checks that do not depend on the state.
package enum AccessValidation {
  package static let defaultLifetime = TimeSpan.hours(24 * 90)
  static let maxLifetime = TimeSpan.hours(24 * 3_660)
  /// Short enough that the default name of a binding, which appends the role, is still valid.
  private static let maxPrincipal = 100
  package static let byteRates: ClosedRange<UInt64> = 1_024...(1 << 40)

  package static func check(principal: String, _ field: String) throws(Refusal) {
    try Bounds.check(text: principal, field, maxPrincipal)
    if let refusal = Names.refuse(principal, field) { throw refusal }
    guard principal != BuiltInPrincipal.anonymous else {
      throw .badName(field, kind: .principal, name: principal)
    }
  }

  package static func hash(_ bytes: Bytes) throws(Refusal) -> ContentHash {
    guard let hash = ContentHash(bytes: bytes[...]) else {
      throw .badSecretHash(bytes: bytes.count)
    }
    return hash
  }

  /// Returns nil if the default lifetime applies.
  package static func lifetime(_ duration: TimeSpan?) throws(Refusal) -> TimeSpan? {
    try Bounds.check(span: duration == .zero ? nil : duration, "lifetime", maxLifetime)
  }

  /// Returns a valid name such as `group.company.dba`. If characters have to be replaced or cut off, a
  /// hash keeps the names of different principals apart.
  package static func plainName(of principal: ExternalPrincipal) -> String {
    let whole = Bytes("\(principal.kind.rawValue).\(principal.issuer).\(principal.name)".utf8)
    let plain = whole.prefix(maxPrincipal - 9).map { byte -> UInt8 in
      if (0x41...0x5A).contains(byte) { return byte | 0x20 }
      return Names.isLetterOrDigit(byte) || "._".utf8.contains(byte) ? byte : UInt8(ascii: "-")
    }
    let suffix = plain == whole ? "" : "-\(ContentHash(of: whole).description.prefix(8))"
    return String(decoding: plain, as: UTF8.self) + suffix
  }

  package static func isPattern(_ text: String) -> Bool {
    (1...Names.maximum).contains(text.utf8.count)
      && text.utf8.allSatisfy { byte in
        (0x61...0x7A).contains(byte | 0x20) || "0123456789._-/*".utf8.contains(byte)
          || byte == UInt8(ascii: ":")
      }
  }
}

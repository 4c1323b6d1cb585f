import Glibc
import Units

/// A host in canonical form, for comparisons: the bytes of an IP address, or a DNS name in lower
/// case.
enum HostName: Hashable, Sendable, CustomStringConvertible {
  /// 4 or 16 bytes. An IPv4-mapped address (`::ffff:10.0.0.1`) has 4.
  case address(Bytes)
  case name(String)

  init(address bytes: Bytes) {
    let mapped = Bytes(repeating: 0, count: 10) + [0xff, 0xff]
    self = .address(bytes.count == 16 && bytes.starts(with: mapped) ? Bytes(bytes[12...]) : bytes)
  }

  /// Parses a name, or an address in any notation: `::1`, `[::1]`, `0:0:0:0:0:0:0:1`. Returns nil
  /// for anything else, including `010.0.0.1`, which some programs read as 8.0.0.1 and others as
  /// 10.0.0.1.
  init?(_ text: String) {
    guard !text.containsNUL else { return nil }
    let isInBrackets = text.hasPrefix("[") && text.hasSuffix("]")
    let host = isInBrackets ? String(text.dropFirst().dropLast()) : text
    if let address = HostName.parseAddress(host) {
      self = HostName(address: address)
    } else if !isInBrackets, let name = HostName.parseName(host) {
      self = .name(name)
    } else {
      return nil
    }
  }

  private static func parseAddress(_ text: String) -> Bytes? {
    var short = Bytes(repeating: 0, count: 4)
    if unsafe inet_pton(AF_INET, text, &short) == 1 { return short }
    // A certificate does not name the interface of a link-local address (`fe80::1%eth0`).
    let address = String(text.prefix { $0 != "%" })
    var long = Bytes(repeating: 0, count: 16)
    return unsafe inet_pton(AF_INET6, address, &long) == 1 ? long : nil
  }

  /// At most 253 bytes in labels of 1 to 63 (RFC 1035, section 2.3.4). The first label may be `*`.
  private static func parseName(_ text: String) -> String? {
    let name = text.lowercased()
    let labels = (name.hasSuffix(".") ? name.dropLast() : name[...])
      .split(separator: ".", omittingEmptySubsequences: false)
    guard name.utf8.count <= 253, let last = labels.last, !last.allSatisfy(\.isNumber) else {
      return nil
    }
    for (index, label) in labels.enumerated() where !(index == 0 && label == "*") {
      guard (1...63).contains(label.utf8.count), label.utf8.allSatisfy(HostName.isAllowed) else {
        return nil
      }
    }
    return labels == ["*"] ? nil : labels.joined(separator: ".")
  }

  private static func isAllowed(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
      UInt8(ascii: "-"), UInt8(ascii: "_"):
      true
    default: false
    }
  }

  /// Whether a certificate for this host is valid for `other`. A wildcard matches exactly one
  /// label, so `*.example` matches neither `example` nor `a.b.example`.
  func covers(_ other: HostName) -> Bool {
    guard case .name(let pattern) = self, pattern.hasPrefix("*."), case .name(let name) = other,
      let dot = name.firstIndex(of: ".")
    else { return self == other }
    return name[dot...] == pattern.dropFirst()
  }

  /// Whether this is `0.0.0.0` or `::`, on which a server listens for all addresses of its host.
  var isUnspecified: Bool {
    guard case .address(let bytes) = self else { return false }
    return bytes.allSatisfy { $0 == 0 }
  }

  var description: String {
    switch self {
    case .name(let name): return name
    case .address(let bytes):
      if bytes.count == 4 { return bytes.map { String($0) }.joined(separator: ".") }
      var text = [CChar](repeating: 0, count: 46)
      // This cannot fail, because every address here has 16 bytes and fits into 46 characters.
      _ = unsafe inet_ntop(AF_INET6, bytes, &text, 46)
      let characters = text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
      return String(decoding: characters, as: UTF8.self)
    }
  }
}

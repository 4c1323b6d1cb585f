import Units

/// The URI `urn:carillon:node:NAME`, with which a certificate identifies a node. Nodes trust any
/// holder of such a certificate, so client certificates never get this URI.
enum NodeMark {
  private static let prefix = "urn:carillon:node:"

  static func uri(of name: String) -> String {
    prefix
      + PercentCoding.encode(name.utf8) { byte in
        switch byte {
        case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
          UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "_"),
          UInt8(ascii: "-"):
          true
        default: false
        }
      }
  }

  /// Returns the node's name, or nil for any other URI.
  static func name(in uri: String) -> String? {
    guard uri.hasPrefix(prefix), let name = PercentCoding.decode(uri.dropFirst(prefix.count)),
      !name.isEmpty
    else { return nil }
    return name
  }
}

internal import Files
internal import Glibc

/// Determines the name with which a node greets a mail server. RFC 5321, section 4.1.1.1, requires
/// a fully qualified name.
enum GreetingName {
  /// The host's fully qualified name, or nil if it has none. No name server is queried, because it
  /// might not respond.
  static let current: String? = {
    var buffer = [CChar](repeating: 0, count: 256)
    guard unsafe gethostname(&buffer, buffer.count - 1) == 0 else { return nil }
    let host = String(
      decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    let hosts = Files.prefix(of: "/etc/hosts", limit: 16 << 20) ?? []
    return qualified(host, hosts: String(decoding: hosts, as: UTF8.self))
  }()

  /// Returns the fully qualified form of `host`. Debian keeps the short name in the kernel, and
  /// lists the full name next to it in /etc/hosts.
  static func qualified(_ host: String, hosts: String) -> String? {
    let listed = hosts.split(whereSeparator: \.isNewline).lazy.flatMap { line in
      line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).dropFirst()
    }
    let name =
      host.contains(".") ? host : listed.first { $0.hasPrefix(host + ".") }.map(String.init)
    return name.flatMap { $0.utf8.allSatisfy { $0.isAlphanumeric(or: "-.") } ? $0 : nil }
  }
}

internal import Files
internal import Glibc

/// The name with which a node greets a mail server. RFC 5321, section 4.1.1.1, asks for a fully
/// qualified one.
enum GreetingName {
  /// Nil if the host has no fully qualified name. No name server is asked, because one may not answer.
  static let current: String? = {
    var buffer = [CChar](repeating: 0, count: 256)
    guard unsafe gethostname(&buffer, buffer.count - 1) == 0 else { return nil }
    let host = String(
      decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    let hosts = Files.prefix(of: "/etc/hosts", limit: 16 << 20) ?? []
    return qualified(host, hosts: String(decoding: hosts, as: UTF8.self))
  }()

  /// Debian keeps the short name in the kernel, and the full one beside it in /etc/hosts.
  static func qualified(_ host: String, hosts: String) -> String? {
    let listed = hosts.split(whereSeparator: \.isNewline).lazy.flatMap { line in
      line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).dropFirst()
    }
    let name =
      host.contains(".") ? host : listed.first { $0.hasPrefix(host + ".") }.map(String.init)
    return name.flatMap { $0.utf8.allSatisfy { $0.isAlphanumeric(or: "-.") } ? $0 : nil }
  }
}

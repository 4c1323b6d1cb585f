import Glibc
package import Units

/// A local datagram socket that stands in for systemd's or the journal's. It reads only when asked.
package final class MockSocket: Sendable {
  /// A path, or `@name` in the abstract namespace.
  package let name: String
  private let descriptor: Int32

  struct CannotBind: Error { let number: Int32 }

  package init(_ name: String) throws {
    self.name = name
    descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    var address = sockaddr_un()
    address.sun_family = sa_family_t(AF_UNIX)
    let path = name.hasPrefix("@") ? [0] + Bytes(name.utf8.dropFirst()) : Bytes(name.utf8)
    unsafe withUnsafeMutableBytes(of: &address.sun_path) { unsafe $0.copyBytes(from: path) }
    let result = unsafe withUnsafeBytes(of: address) { [descriptor] bytes in
      unsafe bind(
        descriptor, bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self),
        socklen_t(2 + path.count))
    }
    guard result == 0 else { throw CannotBind(number: errno) }
  }

  deinit { close(descriptor) }

  /// The datagrams that have arrived since the last call.
  package func received() -> [Bytes] {
    var all: [Bytes] = []
    var buffer = Bytes(repeating: 0, count: 1 << 17)
    while case let count = unsafe recv(descriptor, &buffer, 1 << 17, Int32(MSG_DONTWAIT)),
      count >= 0
    {
      all.append(Bytes(buffer[..<count]))
    }
    return all
  }

  /// Their lines, as sd_notify(3) sends them.
  package func lines() -> [String] {
    received().flatMap { $0.split(separator: 10).map { String(decoding: $0, as: UTF8.self) } }
  }

  /// The fields of an entry in the journal's native protocol; nil if it is malformed.
  package static func fields(of entry: Bytes) -> [String: String]? {
    var fields: [String: String] = [:]
    var rest = entry[...]
    while !rest.isEmpty {
      let name = rest.prefix { $0 != 10 && $0 != UInt8(ascii: "=") }
      rest = rest.dropFirst(name.count)
      guard let separator = rest.popFirst() else { return nil }
      var count = rest.prefix { $0 != 10 }.count
      if separator == 10 {
        count = rest.prefix(8).reversed().reduce(0) { $0 << 8 | Int($1) }
        rest = rest.dropFirst(8)
      }
      let isValid = name.allSatisfy { (65...90).contains($0) || (48...57).contains($0) || $0 == 95 }
      guard isValid, (1...64).contains(name.count), (65...90).contains(name.first ?? 0),
        rest.dropFirst(count).first == 10,
        let value = String(validating: rest.prefix(count), as: UTF8.self)
      else { return nil }
      fields[String(decoding: name, as: UTF8.self)] = value
      rest = rest.dropFirst(count + 1)
    }
    return fields
  }
}

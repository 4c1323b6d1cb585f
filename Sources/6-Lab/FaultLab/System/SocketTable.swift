/// Finds out which process owns a socket.
enum SocketTable {
  /// Returns the inode of the connected socket that is bound to this local port of 127.0.0.1.
  static func inode(ofLocalPort port: Int) -> String? {
    guard let table = System.text("/proc/net/tcp") else { return nil }
    let hex = String(port, radix: 16, uppercase: true)
    let end = ":" + String(repeating: "0", count: max(0, 4 - hex.count)) + hex
    for line in table.split(separator: "\n").dropFirst() {
      let fields = line.split(separator: " ")
      if fields.count > 9, fields[1].hasSuffix(end), fields[9] != "0" { return String(fields[9]) }
    }
    return nil
  }

  static func holds(_ pid: Int32, _ inode: String?) -> Bool {
    guard let inode else { return false }
    let folder = "/proc/\(pid)/fd"
    return System.list(folder).contains {
      System.target(of: "\(folder)/\($0)") == "socket:[\(inode)]"
    }
  }
}

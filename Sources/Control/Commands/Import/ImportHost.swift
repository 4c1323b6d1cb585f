internal import Glibc
internal import Sandbox
internal import Units

/// What an import reads from this machine.
enum ImportHost {
  private static let maxFileBytes = 16 << 20
  private static let zoneFolder = "/usr/share/zoneinfo"

  /// Nil if there is no such file.
  static func contents(_ path: String) throws -> Bytes? {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: maxFileBytes)
    } catch {
      if case .missing = error { return nil }
      throw Problem("\(path) cannot be read: \(error)", status: .data)
    }
  }

  static func user() throws -> String {
    // The entry is valid until the next lookup, and is copied before that.
    guard let entry = unsafe getpwuid(getuid()) else {
      throw Problem("your user has no name", hint: "name the owner with --user", status: .usage)
    }
    return unsafe String(cString: entry.pointee.pw_name)
  }

  /// Without zone data here, the cluster decides.
  static func isZone(_ name: String) -> Bool {
    guard name.first?.isUppercase == true, !name.contains(".") else { return false }
    return name == "UTC" || !HostFiles.isDirectory(zoneFolder)
      || HostFiles.resolved("\(zoneFolder)/\(name)").map(HostFiles.isFile) == true
  }

  static func zone() throws -> String {
    let link = HostFiles.resolved("/etc/localtime") ?? "UTC"
    let file = String(
      decoding: HostFiles.contents("/etc/timezone", limit: 256) ?? [], as: UTF8.self)
    let names = [Terminal.variable("TZ") ?? "", link, file].map {
      String($0.split(separator: "zoneinfo/").last ?? "").filter { $0 != ":" && !$0.isWhitespace }
    }
    guard let name = names.first(where: isZone) else {
      throw Problem("this machine's time zone has no name", hint: "add --zone", status: .usage)
    }
    return name == "Etc/UTC" ? "UTC" : name
  }

  /// Where systemd looks, in its order.
  static func unitFolders(ofUser: Bool) -> [String] {
    let home = Terminal.variable("HOME") ?? ""
    let roots = ["/etc", "/run", "/usr/local/lib", "/usr/lib", "/lib"]
    let folders =
      ofUser
      ? (["\(home)/.config"] + roots).map { $0 + "/systemd/user" }
      : ["/etc/systemd/system.control"] + roots.map { $0 + "/systemd/system" }
    var seen: Set<String> = []
    return folders.compactMap(HostFiles.resolved).filter { seen.insert($0).inserted }
  }
}

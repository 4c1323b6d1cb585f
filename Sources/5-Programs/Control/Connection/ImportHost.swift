internal import Glibc
internal import Sandbox
package import Units

/// Reads files and settings of this machine for an import.
package enum ImportHost {
  private static let maxFileBytes = 16 << 20
  private static let zoneFolder = "/usr/share/zoneinfo"

  /// Returns the contents of a file, or nil if it does not exist.
  package static func contents(_ path: String) throws -> Bytes? {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: maxFileBytes)
    } catch {
      if case .missing = error { return nil }
      throw Problem("cannot read \(path): \(error)", status: .data)
    }
  }

  package static func user() throws -> String {
    // The entry is valid only until the next lookup, so the name is copied immediately.
    guard let entry = unsafe getpwuid(getuid()) else {
      throw Problem(
        "cannot determine the name of the current user", hint: "specify the owner with --user",
        status: .usage)
    }
    return unsafe String(cString: entry.pointee.pw_name)
  }

  /// Whether `name` is a time zone. If this machine has no zone data, the check is left to the
  /// cluster.
  package static func isZone(_ name: String) -> Bool {
    guard name.first?.isUppercase == true, !name.contains(".") else { return false }
    return name == "UTC" || !HostFiles.isDirectory(zoneFolder)
      || HostFiles.resolved("\(zoneFolder)/\(name)").map(HostFiles.isFile) == true
  }

  package static func zone() throws -> String {
    let link = HostFiles.resolved("/etc/localtime") ?? "UTC"
    let file = String(
      decoding: HostFiles.contents("/etc/timezone", limit: 256) ?? [], as: UTF8.self)
    let names = [Terminal.variable("TZ") ?? "", link, file].map {
      String($0.split(separator: "zoneinfo/").last ?? "").filter { $0 != ":" && !$0.isWhitespace }
    }
    guard let name = names.first(where: isZone) else {
      throw Problem(
        "cannot determine the time zone of this machine", hint: "specify it with --zone",
        status: .usage)
    }
    return name == "Etc/UTC" ? "UTC" : name
  }

  /// Returns systemd's unit directories, in its search order.
  package static func unitFolders(ofUser: Bool) -> [String] {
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

import CLinux
import Files
import Glibc
import Units

/// In a user namespace, root's files appear to be owned by `nobody`. ssh tolerates that for its
/// system-wide configuration, but refuses to run if it applies to an included file or to the user's
/// own configuration. The handler therefore gets copies of those files that are owned by its user.
extension FileView {
  private static let maxSSHFiles = 64

  /// - Parameters:
  ///   - mounts: file systems that may hang. Files on them are not copied, because most jobs never
  ///     use ssh.
  ///   - staging: an existing directory, which is briefly covered while the copies are made.
  mutating func copySSHSettings(avoiding mounts: [String], staging: String) {
    var files = SSHFiles(mounts: mounts, hidden: hidden, home: FileView.ownHome ?? "/")
    files.read("/etc/ssh/ssh_config", relativeTo: "/etc/ssh", isChecked: false)
    files.read(files.home + "/.ssh/config", relativeTo: files.home + "/.ssh")
    if files.refused.isEmpty { return }
    var puts: [Step] = []
    additions.append(Step(action: CARILLON_MOUNT, path: staging, slot: newSlot(), type: "tmpfs"))
    for (path, text) in files.refused {
      let slot = newSlot()
      additions += [
        Step(action: CARILLON_WRITE, path: "\(staging)/\(slot)", data: text),
        Step(action: CARILLON_TAKE, path: "\(staging)/\(slot)", slot: slot, isReadOnly: true),
      ]
      puts.append(Step(action: CARILLON_PUT, path: path, slot: slot, mayFail: true))
    }
    additions += [Step(action: CARILLON_UNMOUNT, path: staging)] + puts
  }

  /// Follows the `Include` lines of ssh_config(5).
  private struct SSHFiles {
    let mounts: [String]
    let hidden: Set<String>
    let home: String
    /// The files that ssh accepts on the host but would reject in a user namespace.
    var refused: [(path: String, text: Bytes)] = []
    var seen: Set<String> = []

    mutating func read(_ name: String, relativeTo base: String, isChecked: Bool = true) {
      guard seen.count < FileView.maxSSHFiles, !name.leads(toOneOf: mounts),
        let path = HostFiles.resolved(name), !hidden.contains(where: path.isWithin),
        let status = Kernel.status(path), status.st_mode & S_IFMT == S_IFREG,
        seen.insert(path).inserted, let text = Files.readRegular(path, limit: 1 << 20)
      else { return }
      // A sandbox's keeper is already in its user namespace, where root cannot be recognized.
      if isChecked, status.st_uid != geteuid(), status.st_mode & 0o022 == 0 {
        refused.append((path, text))
      }
      for pattern in SSHFiles.includes(in: text) {
        let absolute =
          pattern.hasPrefix("/")
          ? pattern : pattern.hasPrefix("~/") ? home + pattern.dropFirst() : "\(base)/\(pattern)"
        for file in matches(of: absolute) { read(file, relativeTo: base) }
      }
    }

    private func matches(of pattern: String) -> [String] {
      pattern.split(separator: "/").map(String.init).reduce([""]) { folders, part in
        guard part.contains(where: "*?[".contains) else { return folders.map { "\($0)/\(part)" } }
        return folders.prefix(FileView.maxSSHFiles).filter { !$0.leads(toOneOf: mounts) }.flatMap {
          folder in
          Kernel.names(in: folder + "/", limit: 1_024).filter { Kernel.name($0, matches: part) }
            .map { "\(folder)/\($0)" }
        }
      }
    }

    private static func includes(in text: Bytes) -> [String] {
      text.split(separator: UInt8(ascii: "\n")).flatMap { line -> [String] in
        let line = line.drop { $0 <= 0x20 }
        guard line.prefix(7).map({ $0 | 0x20 }).elementsEqual("include".utf8) else { return [] }
        var isQuoted = false
        let words = line.dropFirst(7).drop { $0 <= 0x20 || $0 == UInt8(ascii: "=") }.split { byte in
          if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
          return !isQuoted && byte <= 0x20
        }
        return words.map { String(decoding: $0.filter { $0 != UInt8(ascii: "\"") }, as: UTF8.self) }
      }
    }
  }
}

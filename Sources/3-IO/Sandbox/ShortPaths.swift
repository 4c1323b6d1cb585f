import Glibc
import Units

/// Gives attempts a `TMPDIR` that is short enough for Unix sockets, whose whole path is limited to
/// 107 bytes (unix(7)).
///
/// If an attempt's own path is too long, a symbolic link in a directory such as `/tmp` points to
/// it. The files stay on the worker's disk, and the link grants no access that the long path does
/// not. The link is not the last component of `TMPDIR`, because programs such as `find` do not
/// follow a link in that position. Calls block on disk I/O.
public struct ShortPaths: Sendable {
  /// The maximum length of `TMPDIR`. It leaves 47 bytes, of which Python's multiprocessing needs
  /// 32.
  public static let maxLength = 60
  /// The directories in which to create links. A container with a read-only root still has
  /// `/dev/shm`.
  public static let defaultDirectories = ["/tmp", "/dev/shm", "/var/tmp"]
  private static let prefix = "carillon-"

  private let directories: [String]
  /// Makes the link names unpredictable, so that other users cannot create them in advance.
  private let salt = UInt64.random(in: 0...UInt64.max)

  /// - Parameter hidden: directories that handlers do not see.
  public init(directories: [String] = ShortPaths.defaultDirectories, hidden: [String] = []) {
    let folders = hidden.map { (HostFiles.resolved($0) ?? $0) + "/" }
    self.directories = directories.filter { directory in
      let path = (HostFiles.resolved(directory) ?? directory) + "/"
      return !folders.contains { path.hasPrefix($0) }
    }
  }

  private func links(to directory: String) -> [String] {
    let name = Hash128(of: Bytes(directory.utf8), seed: salt).description.prefix(10)
    return directories.map { "\($0)/\(ShortPaths.prefix)\(name)" }
  }

  /// Returns a path to `name` in an attempt's directory. The path goes through a link if the direct
  /// path is too long and a link can be created.
  public func path(to name: String, in directory: String) -> String {
    let own = "\(directory)/\(name)"
    guard own.utf8.count > ShortPaths.maxLength else { return own }
    let link = links(to: directory).first {
      Kernel.makeLink($0, to: directory) == 0 || isOwn($0, to: { $0 == directory })
    }
    return link.map { "\($0)/\(name)" } ?? own
  }

  /// Removes the link to an attempt's directory, if there is one.
  public func remove(_ directory: String) {
    for link in links(to: directory) where isOwn(link, to: { $0 == directory }) {
      _ = Kernel.removeFile(link)
    }
  }

  /// Removes the links that an earlier process made to directories in `root`.
  public func removeAll(in root: String) {
    for directory in directories {
      for name in Kernel.names(in: directory) where name.hasPrefix(ShortPaths.prefix) {
        let link = "\(directory)/\(name)"
        if isOwn(link, to: { $0.hasPrefix(root + "/") }) { _ = Kernel.removeFile(link) }
      }
    }
  }

  private func isOwn(_ link: String, to accepts: (String) -> Bool) -> Bool {
    Kernel.status(link)?.st_uid == geteuid() && Kernel.target(ofLink: link).map(accepts) == true
  }

  /// Tests the longest path that an attempt in `root` can have, and returns a warning if it cannot
  /// be shortened enough.
  public func warning(about name: String, in root: String) -> String? {
    let directory = "\(root)/\(UInt64.max)"
    defer { remove(directory) }
    let found = path(to: name, in: directory)
    guard found.utf8.count > ShortPaths.maxLength, found.hasPrefix(directory) else { return nil }
    return """
      the TMPDIR of handlers can be up to \(found.utf8.count) bytes long, so creating Unix \
      sockets in it may fail (socket paths are limited to 107 bytes): make one of \
      \(directories.joined(separator: ", ")) writable, or use a shorter path for the data \
      directory
      """
  }
}

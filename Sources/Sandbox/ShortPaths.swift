import Glibc
import Units

/// Gives attempts a `TMPDIR` that leaves room for the names of sockets, whose whole path has at most
/// 107 bytes (unix(7)).
///
/// Where an attempt's own path is too long, a link in a directory such as `/tmp` leads to it. The
/// files stay on the worker's disk, and the link grants no access that the long path does not. It
/// is not the last part of `TMPDIR`, because programs like `find` do not follow a link there. Calls
/// wait for the disk.
public struct ShortPaths: Sendable {
  /// This leaves 47 bytes; Python's multiprocessing needs 32.
  public static let maxLength = 60
  /// A container with a read-only root still has the second one.
  public static let defaultPlaces = ["/tmp", "/dev/shm", "/var/tmp"]
  private static let prefix = "carillon-"

  private let places: [String]
  /// Other users cannot take a name in advance, since they do not know this.
  private let salt = UInt64.random(in: 0...UInt64.max)

  /// - Parameter hidden: directories that handlers do not see.
  public init(places: [String] = ShortPaths.defaultPlaces, hidden: [String] = []) {
    let folders = hidden.map { (HostFiles.resolved($0) ?? $0) + "/" }
    self.places = places.filter { index in
      let path = (HostFiles.resolved(index) ?? index) + "/"
      return !folders.contains { path.hasPrefix($0) }
    }
  }

  private func links(to directory: String) -> [String] {
    let name = Hash128(of: Bytes(directory.utf8), seed: salt).description.prefix(10)
    return places.map { "\($0)/\(ShortPaths.prefix)\(name)" }
  }

  /// A path to `name` in an attempt's directory: its own if that is short enough or no link can be
  /// made, and otherwise one through a link.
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
    for index in places {
      for name in Kernel.names(in: index) where name.hasPrefix(ShortPaths.prefix) {
        let link = "\(index)/\(name)"
        if isOwn(link, to: { $0.hasPrefix(root + "/") }) { _ = Kernel.removeFile(link) }
      }
    }
  }

  private func isOwn(_ link: String, to accepts: (String) -> Bool) -> Bool {
    Kernel.status(link)?.st_uid == geteuid() && Kernel.target(ofLink: link).map(accepts) == true
  }

  /// Tries it for the longest path that an attempt in `root` can have. Returns a warning if that
  /// stays too long.
  public func warning(about name: String, in root: String) -> String? {
    let directory = "\(root)/\(UInt64.max)"
    defer { remove(directory) }
    let found = path(to: name, in: directory)
    guard found.utf8.count > ShortPaths.maxLength, found.hasPrefix(directory) else { return nil }
    return "the TMPDIR of handlers has up to \(found.utf8.count) bytes, so sockets in it may fail "
      + "(their paths have at most 107): make one of \(places.joined(separator: ", ")) writable, "
      + "or give the data directory a shorter path"
  }
}

import Glibc

/// Manages the directories in which attempts run. Each attempt has its own directory, which starts
/// empty and is removed when the attempt ends.
///
/// The contents are untrusted, and a process that outlived its attempt may still be changing them.
/// Symbolic links are removed but never followed. Long paths, deep trees and missing permissions do
/// not prevent removal.
public struct ScratchSpace: Sendable {
  /// The reason why a directory could not be created or cleared.
  public struct Failure: Error, CustomStringConvertible, Sendable {
    public let description: String
  }

  /// The absolute path of the root directory. Everything in it belongs to this scratch space.
  public let root: String
  /// One message for each directory of an earlier process that this user cannot remove. Such
  /// directories are renamed out of the way, and the next process tries again.
  public let leftBehind: [String]

  /// Creates `root` if it is missing (its parent must exist), and removes whatever an earlier
  /// process left in it. Call this only once the supervisor is ready, so that no old handler is
  /// still writing there.
  public init(root: String) throws(Failure) {
    precondition(root.hasPrefix("/"), "the scratch root must be an absolute path")
    self.root = root
    let made = Kernel.makeDirectory(root)
    guard made == 0 || made == EEXIST && Kernel.kind(root) == S_IFDIR else {
      throw Failure(description: "cannot create the directory \(root): \(Kernel.describe(made))")
    }
    let space = try ScratchSpace.open(root)
    var left: [String] = []
    var number = 0
    for name in space.names {
      do throws(Failure) {
        try ScratchSpace.remove(name, in: space, at: root)
      } catch {
        left.append(error.description)
        // Its name belongs to an attempt that may run again. No attempt uses the new name.
        while space.move(name, to: space, as: "left-\(number)") == ENOTEMPTY { number += 1 }
        number += 1
      }
    }
    leftBehind = left
  }

  /// Returns the directory for an attempt, whether or not it exists.
  public func directory(of attempt: UInt64) -> String { "\(root)/\(attempt)" }

  /// Creates the directory of an attempt and returns its path.
  public func make(_ attempt: UInt64) throws(Failure) -> String {
    let path = directory(of: attempt)
    let made = Kernel.makeDirectory(path)
    guard made == 0 else {
      throw Failure(description: "cannot create the directory \(path): \(Kernel.describe(made))")
    }
    return path
  }

  /// Removes the directory of an attempt that has ended, with all its contents. O(entries).
  public func remove(_ attempt: UInt64) throws(Failure) {
    try ScratchSpace.remove(String(attempt), in: root)
  }

  /// Removes an entry of any directory with the same precautions. The entry need not exist.
  public static func remove(_ name: String, in directory: String) throws(Failure) {
    try remove(RawPath(name), in: try open(directory), at: directory)
  }

  private static func open(_ root: String) throws(Failure) -> OpenDirectory {
    guard let space = OpenDirectory(root) else {
      throw Failure(description: "cannot open the directory \(root): \(Kernel.describe(errno))")
    }
    return space
  }

  private static func remove(
    _ name: RawPath, in space: OpenDirectory, at root: String
  ) throws(Failure) {
    if space.removeFile(name) == 0 || removeShallow(name, in: space) { return }
    let path = RawPath(root).appending(name)
    try unmount(in: path)
    let top = OpenDirectory(name, in: space)
    if let top { empty(top) }
    let result = space.removeDirectory(name)
    guard result == 0 || result == ENOENT else {
      let entry = top?.names.first.map { " (it still contains \(path.appending($0).text))" } ?? ""
      throw Failure(description: "cannot remove \(path.text)\(entry): \(Kernel.describe(result))")
    }
  }

  /// Removes a directory that contains only files and empty directories, as most do. Returns whether
  /// it is gone. This needs no mount table, because it enters no subdirectory, and because the kernel
  /// answers EBUSY to the removal of a mount point.
  private static func removeShallow(_ name: RawPath, in space: OpenDirectory) -> Bool {
    let result = space.removeDirectory(name)
    guard result == ENOTEMPTY, let top = OpenDirectory(name, in: space) else {
      return result == 0 || result == ENOENT
    }
    return top.names.allSatisfy { top.removeFile($0) == 0 || top.removeDirectory($0) == 0 }
      && space.removeDirectory(name) == 0
  }

  /// Each pass empties the directories directly in `top`. Subdirectories that are not empty move up
  /// for the next pass, so that no path grows and no descriptor is held per level.
  private static func empty(_ top: OpenDirectory) {
    var number = 0
    var progress = true
    while progress {
      progress = false
      for name in top.names {
        if top.removeFile(name) == 0 {
          progress = true
          continue
        }
        if let folder = OpenDirectory(name, in: top) {
          for inner in folder.names {
            if folder.removeFile(inner) == 0 || folder.removeDirectory(inner) == 0
              || moveUp(inner, from: folder, to: top, &number)
            {
              progress = true
            }
          }
        }
        if top.removeDirectory(name) == 0 { progress = true }
      }
    }
  }

  /// Unmounts anything that a handler has mounted in its directory. Otherwise the removal would
  /// delete unrelated files.
  private static func unmount(in top: RawPath) throws(Failure) {
    // Only root can create mounts that this process sees.
    guard Kernel.isRoot else { return }
    for mountPoint in Kernel.mounts(in: top) {
      let result = Kernel.unmount(mountPoint)
      guard result == 0 else {
        throw Failure(
          description:
            """
            cannot remove \(top.text) because the file system mounted at \(mountPoint.text) \
            cannot be unmounted: \(Kernel.describe(result))
            """)
      }
    }
  }

  private static func moveUp(
    _ name: RawPath, from folder: OpenDirectory, to top: OpenDirectory, _ number: inout Int
  ) -> Bool {
    // Moving a directory requires write permission on it, which opening it grants.
    _ = OpenDirectory(name, in: folder)
    while true {
      number += 1
      let result = folder.move(name, to: top, as: ".removed-\(number)")
      if result == 0 { return true }
      // The handler may have used such a name too.
      guard result == ENOTEMPTY || result == EEXIST || result == ENOTDIR else { return false }
    }
  }
}

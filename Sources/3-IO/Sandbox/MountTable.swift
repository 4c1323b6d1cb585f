import Glibc
import Units

/// The file systems that this process sees, from /proc/self/mountinfo.
struct MountTable {
  /// A mounted file system or a part of one. The root directory is the empty path.
  struct Entry {
    var device: Bytes
    /// The directory within the file system that is mounted.
    var root: Bytes
    /// The path at which it is mounted.
    var mountPoint: Bytes
    /// Whether mounts below this one propagate to other namespaces.
    var isShared = false
    var type = ""

    var path: String { mountPoint.isEmpty ? "/" : String(decoding: mountPoint, as: UTF8.self) }
    /// Whether this file system depends on a server or a program, so that access to it may hang.
    var mayHang: Bool { !mountPoint.isEmpty && !MountTable.localTypes.contains(type) }
  }

  /// Detects that a file system was mounted or unmounted, without reading the table.
  final class Watch {
    private let descriptor = Kernel.open("/proc/self/mountinfo") ?? -1

    deinit { Kernel.close(descriptor) }

    /// Returns whether the table has changed since the last call.
    func takeChange() -> Bool {
      var set = [pollfd(fd: descriptor, events: Int16(POLLPRI), revents: 0)]
      Kernel.poll(&set, milliseconds: 0)
      return set[0].revents != 0
    }
  }

  private static let localTypes: Set = [
    "bcachefs", "btrfs", "devtmpfs", "erofs", "exfat", "ext2", "ext3", "ext4", "f2fs", "jfs",
    "overlay", "proc", "ramfs", "squashfs", "sysfs", "tmpfs", "vfat", "xfs", "zfs",
  ]

  /// The mounts, each listed after the mount that contains it.
  let entries: [Entry]

  static var current: MountTable {
    MountTable(Kernel.contents("/proc/self/mountinfo", limit: 16 << 20) ?? [])
  }

  init(_ text: Bytes) {
    entries = text.split(separator: UInt8(ascii: "\n")).compactMap { line -> Entry? in
      let fields = line.split(separator: UInt8(ascii: " "))
      guard fields.count > 4 else { return nil }
      return Entry(
        device: Bytes(fields[2]), root: MountTable.path(fields[3]),
        mountPoint: MountTable.path(fields[4]),
        isShared: fields.count > 6 && fields[6].starts(with: "shared:".utf8),
        type: String(
          decoding: fields.drop { $0 != [UInt8(ascii: "-")] }.dropFirst().first ?? [], as: UTF8.self
        ))
    }
  }

  /// The mount points at `folder` or below it.
  func mountPoints(in folder: Bytes) -> [Bytes] {
    entries.map(\.mountPoint).filter { MountTable.isPath($0, in: folder) }
  }

  /// The mount points of network shares, FUSE file systems and automounters.
  var remoteMounts: [String] { entries.filter(\.mayHang).map(\.path) }

  /// Returns the other paths that lead to `directory` or a part of it, because its file system, or
  /// one mounted inside it, is mounted more than once. Each alias comes with the corresponding path
  /// in `directory`.
  func aliases(of directory: Bytes) -> [(path: Bytes, original: Bytes)] {
    let disks = mountPoints(in: directory).filter { $0 != directory }
    return ([directory] + disks).flatMap { aliases(on: $0) }
  }

  /// Returns the aliases on the file system that contains `directory` itself.
  private func aliases(on directory: Bytes) -> [(path: Bytes, original: Bytes)] {
    guard let own = entries.last(where: { MountTable.isPath(directory, in: $0.mountPoint) }) else {
      return []
    }
    // The directory's path within its file system.
    let inner = own.root + Bytes(directory.dropFirst(own.mountPoint.count))
    var found: [(path: Bytes, original: Bytes)] = []
    for entry in entries where entry.device == own.device {
      if MountTable.isPath(inner, in: entry.root) {
        let rest = Bytes(inner.dropFirst(entry.root.count))
        found.append((path: entry.mountPoint + rest, original: directory))
      } else if MountTable.isPath(entry.root, in: inner) {
        let rest = Bytes(entry.root.dropFirst(inner.count))
        found.append((path: entry.mountPoint, original: directory + rest))
      }
    }
    return found.filter { $0.path != $0.original }
  }

  /// Whether the path is `folder` or is inside it.
  private static func isPath(_ path: Bytes, in folder: Bytes) -> Bool {
    path.starts(with: folder)
      && (path.count == folder.count || path[folder.count] == UInt8(ascii: "/"))
  }

  /// Decodes spaces and similar characters, which mountinfo escapes in octal, as in `\040`.
  private static func path(_ field: ArraySlice<UInt8>) -> Bytes {
    var result: Bytes = []
    var rest = field
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\"), rest.count >= 3 else {
        result.append(byte)
        continue
      }
      result.append(rest.prefix(3).reduce(0) { $0 << 3 | ($1 & 7) })
      rest = rest.dropFirst(3)
    }
    return result == [UInt8(ascii: "/")] ? [] : result
  }
}

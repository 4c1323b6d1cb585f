import Units

/// The file systems that this process sees, from /proc/self/mountinfo.
struct MountTable {
  /// A file system, or a part of one. The top directory is the empty path.
  struct Entry {
    var device: Bytes
    /// The directory of the file system that is mounted.
    var root: Bytes
    /// Where it is mounted.
    var place: Bytes
    /// Whether mounts below it reach other namespaces.
    var isShared = false
    var type = ""

    var path: String { place.isEmpty ? "/" : String(decoding: place, as: UTF8.self) }
    /// Whether a server or a program has to answer for this file system, so that access may hang.
    var mayHang: Bool { !place.isEmpty && !MountTable.localTypes.contains(type) }
  }

  private static let localTypes: Set = [
    "bcachefs", "btrfs", "devtmpfs", "erofs", "exfat", "ext2", "ext3", "ext4", "f2fs", "jfs",
    "overlay", "proc", "ramfs", "squashfs", "sysfs", "tmpfs", "vfat", "xfs", "zfs",
  ]

  /// A mount comes after the one that contains it.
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
        place: MountTable.path(fields[4]),
        isShared: fields.count > 6 && fields[6].starts(with: "shared:".utf8),
        type: String(
          decoding: fields.drop { $0 != [UInt8(ascii: "-")] }.dropFirst().first ?? [], as: UTF8.self
        ))
    }
  }

  /// The mount points at `folder` or below it.
  func places(in folder: Bytes) -> [Bytes] {
    entries.map(\.place).filter { MountTable.isPath($0, in: folder) }
  }

  /// The mount points of network shares, FUSE file systems and automounters.
  var remoteMounts: [String] { entries.filter(\.mayHang).map(\.path) }

  /// The other paths that lead to `directory` or to a part of it, because its file system is
  /// mounted more than once, or that of a disk within it. Each comes with the path of the same thing
  /// in `directory`.
  func aliases(of directory: Bytes) -> [(path: Bytes, original: Bytes)] {
    let disks = places(in: directory).filter { $0 != directory }
    return ([directory] + disks).flatMap { aliases(on: $0) }
  }

  /// Those on the file system that `directory` itself belongs to.
  private func aliases(on directory: Bytes) -> [(path: Bytes, original: Bytes)] {
    guard let own = entries.last(where: { MountTable.isPath(directory, in: $0.place) }) else {
      return []
    }
    // Where it is in the file system.
    let inner = own.root + Bytes(directory.dropFirst(own.place.count))
    var found: [(path: Bytes, original: Bytes)] = []
    for entry in entries where entry.device == own.device {
      if MountTable.isPath(inner, in: entry.root) {
        let rest = Bytes(inner.dropFirst(entry.root.count))
        found.append((path: entry.place + rest, original: directory))
      } else if MountTable.isPath(entry.root, in: inner) {
        let rest = Bytes(entry.root.dropFirst(inner.count))
        found.append((path: entry.place, original: directory + rest))
      }
    }
    return found.filter { $0.path != $0.original }
  }

  /// Whether the path is that folder, or leads through it.
  private static func isPath(_ path: Bytes, in folder: Bytes) -> Bool {
    path.starts(with: folder)
      && (path.count == folder.count || path[folder.count] == UInt8(ascii: "/"))
  }

  /// Decodes blanks and similar characters, which that file contains as `\040`.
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

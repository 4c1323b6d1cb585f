import Glibc

extension Files {
  /// Returns at most `limit` names in a directory, in no particular order and without `.` and `..`.
  package static func list(_ directory: String, limit: Int = .max) throws(FileError) -> [String] {
    guard let stream = unsafe opendir(directory) else { throw FileError(.read, directory) }
    defer { unsafe closedir(stream) }
    var names: [String] = []
    while names.count < limit, let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        unsafe pointer.withMemoryRebound(to: CChar.self, capacity: 256) {
          unsafe String(cString: $0)
        }
      }
      if name != ".", name != ".." { names.append(name) }
    }
    return names
  }

  /// Like `list`, but treats a directory that cannot be read as empty.
  package static func names(in directory: String, limit: Int = .max) -> [String] {
    (try? list(directory, limit: limit)) ?? []
  }

  /// Returns the directory that contains `path`, without looking at the file system.
  package static func parent(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// Returns whether the path is a directory itself, as opposed to a link to a directory.
  package static func isRealDirectory(_ path: String) -> Bool {
    var status = stat()
    return unsafe lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
  }

  /// Returns the disk space of the files in a directory and in `levels` levels of subdirectories, in
  /// bytes. Links are not followed.
  package static func size(below directory: String, levels: Int = 3) -> UInt64 {
    var total: UInt64 = 0
    for name in names(in: directory) {
      let path = directory + "/" + name
      var status = stat()
      guard unsafe lstat(path, &status) == 0 else { continue }
      if status.st_mode & S_IFMT != S_IFDIR {
        total += UInt64(status.st_blocks) * 512
      } else if levels > 0 {
        total += size(below: path, levels: levels - 1)
      }
    }
    return total
  }

  /// Removes the named files from a directory, and then the directory if it is empty. Errors are
  /// ignored.
  package static func remove(_ names: [String], in directory: String) {
    for name in names { _ = unsafe unlink(directory + "/" + name) }
    _ = unsafe rmdir(directory)
  }

  /// Removes a directory that has no subdirectories, with its files. Errors are ignored.
  package static func removeAll(_ directory: String) { remove(names(in: directory), in: directory) }
}

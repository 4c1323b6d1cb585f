internal import Glibc

/// Lists directories.
enum Folder {
  /// Sorted, and without `.` and `..`.
  static func names(in path: String, hint: String? = nil) throws(Problem) -> [String] {
    guard let stream = unsafe opendir(path) else {
      let why = unsafe String(cString: strerror(errno))
      throw Problem("the folder \(path) cannot be read: \(why)", hint: hint, status: .missing)
    }
    defer { unsafe closedir(stream) }
    var names: [String] = []
    while let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        unsafe pointer.withMemoryRebound(to: CChar.self, capacity: 256) {
          unsafe String(cString: $0)
        }
      }
      if name != "." && name != ".." { names.append(name) }
    }
    return names.sorted()
  }
}

extension String {
  /// Refuses `-`, which elsewhere stands for a stream, as the name of a directory to create.
  func checkNamesDirectory() throws(Problem) {
    guard self == "-" else { return }
    throw Problem(
      "this command makes a directory, and - is no stream here",
      hint: "name a directory; ./- is one of that name", status: .usage)
  }
}

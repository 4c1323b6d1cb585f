internal import Files

/// Lists directories.
enum Folder {
  /// Sorted, and without `.` and `..`.
  static func names(in path: String, hint: String? = nil) throws(Problem) -> [String] {
    do { return try Files.list(path).sorted() } catch {
      throw Problem(
        "the folder \(path) cannot be read: \(error.reason)", hint: hint, status: .missing)
    }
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

internal import Files

/// Lists directories.
package enum Folder {
  /// Returns the sorted names in a directory, without `.` and `..`.
  package static func names(in path: String, hint: String? = nil) throws(Problem) -> [String] {
    do { return try Files.list(path).sorted() } catch {
      throw Problem(
        "cannot read directory \(path): \(error.reason)", hint: hint, status: .missing)
    }
  }
}

extension String {
  /// Rejects `-` as the name of a directory to create, because elsewhere it means a standard
  /// stream.
  package func checkNamesDirectory() throws(Problem) {
    guard self == "-" else { return }
    throw Problem(
      "'-' cannot be used here, because this command creates a directory",
      hint: "specify a directory; for one named '-', use ./-", status: .usage)
  }
}

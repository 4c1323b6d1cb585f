internal import Units

extension JSONFile {
  /// Returns the contents of a file, or nil if it does not exist.
  static func bytes(
    _ path: String, limit: Int, status: ExitStatus = .data
  ) throws(Problem) -> Bytes? {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: limit)
    } catch {
      if case .missing = error { return nil }
      throw Problem("cannot read \(path): \(error)", status: status)
    }
  }

  /// Returns the file's text as UTF-8, or nil if the file does not exist.
  static func text(
    _ path: String, limit: Int, status: ExitStatus = .data
  ) throws(Problem) -> Bytes? {
    guard let bytes = try bytes(path, limit: limit, status: status) else { return nil }
    do throws(TextFileDecoder.Unreadable) {
      return try TextFileDecoder.utf8(bytes)
    } catch {
      throw Problem("\(path), line \(error.line): \(error.what)", hint: error.hint, status: status)
    }
  }
}

internal import Files
internal import Glibc
internal import Units

/// Reads entire files, up to a size limit.
package enum SmallFile {
  package enum Failure: Error, CustomStringConvertible {
    case missing
    case failed(String)
    case tooLarge(limit: Int)

    package var description: String {
      switch self {
      case .missing: "no such file"
      case .failed(let why): why
      case .tooLarge(let limit): "the file is larger than \(ByteCount(limit))"
      }
    }
  }

  /// Returns the contents of `path`, or of standard input if `path` is `-`.
  package static func read(_ path: String, limit: Int) throws(Failure) -> [UInt8] {
    do {
      return try path == "-" ? Files.read(from: 0, limit: limit) : Files.read(path, limit: limit)
    } catch {
      if error.isMissing { throw .missing }
      throw error.isTooLarge ? .tooLarge(limit: limit) : .failed(error.reason)
    }
  }

  /// Returns the working directory and its parents, nearest first.
  static func ancestors() -> [String] {
    guard let start = unsafe realpath(".", nil) else { return [] }
    defer { unsafe free(start) }
    var path = unsafe String(cString: start)
    var all = [path]
    while path != "/" {
      path = Files.parent(of: path)
      all.append(path)
    }
    return all
  }
}

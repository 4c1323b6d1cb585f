internal import Files
internal import Glibc
internal import Units

/// Reads a file whole, up to a limit.
enum SmallFile {
  enum Failure: Error, CustomStringConvertible {
    case missing
    case failed(String)
    case tooLarge(limit: Int)

    var description: String {
      switch self {
      case .missing: "there is no such file"
      case .failed(let why): why
      case .tooLarge(let limit): "it is larger than \(ByteCount(limit))"
      }
    }
  }

  /// The bytes of `path`; `-` is standard input.
  static func read(_ path: String, limit: Int) throws(Failure) -> [UInt8] {
    do {
      return try path == "-" ? Files.read(from: 0, limit: limit) : Files.read(path, limit: limit)
    } catch {
      if error.isMissing { throw .missing }
      throw error.isTooLarge ? .tooLarge(limit: limit) : .failed(error.reason)
    }
  }

  /// The working directory and those above it, nearest first.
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

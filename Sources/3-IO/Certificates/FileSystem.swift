import Files
import Glibc
package import Units

/// File operations for certificates and keys, which report failures as a `CertificateProblem`.
package enum FileSystem {
  /// A certificate has about 700 bytes. Much larger files are bundles of public CAs, which must not
  /// be trusted here.
  static let maxBytes = 65_536

  package static func read(_ path: String) throws(CertificateProblem) -> Bytes {
    do { return try Files.read(path, limit: maxBytes) } catch {
      throw error.isTooLarge ? tooLarge(path) : problem(error)
    }
  }

  static func tooLarge(_ path: String) -> CertificateProblem {
    CertificateProblem(
      "\(path) is larger than \(ByteCount(maxBytes))",
      hint: "it should only contain this cluster's certificates")
  }

  /// Returns an error such as `FILE cannot be read: permission denied`.
  package static func problem(_ path: String, _ what: String, _ number: Int32) -> CertificateProblem
  {
    var why = "error \(number)"
    if let text = unsafe strerror(number) { why = unsafe String(cString: text) }
    return CertificateProblem("\(path) \(what): \(why.prefix(1).lowercased())\(why.dropFirst())")
  }

  static func problem(_ error: FileError) -> CertificateProblem {
    problem(error.path, "cannot be \(error.step.rawValue)", error.code)
  }

  // MARK: Directories

  /// Creates a directory that only its owner can read. Does nothing if it exists.
  package static func makeDirectory(_ path: String) throws(CertificateProblem) {
    if unsafe mkdir(path, 0o700) == 0 { return try syncDirectory(Files.parent(of: path)) }
    guard errno == EEXIST else { throw problem(path, "cannot be created", errno) }
  }

  /// Returns the sorted names in a directory, without hidden ones.
  package static func names(in path: String, skipping prefix: String = ".")
    throws(CertificateProblem) -> [String]
  {
    do { return try Files.list(path).filter { !$0.hasPrefix(prefix) }.sorted() } catch {
      throw problem(error)
    }
  }

  /// Locks a directory, waiting up to 10 s for other processes that are changing it. Pass the
  /// result to `unlock`.
  package static func lock(_ directory: String) throws(CertificateProblem) -> Int32 {
    let path = directory + "/.lock"
    let descriptor = unsafe open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw problem(path, "cannot be written", errno) }
    for _ in 0..<500 {
      if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return descriptor }
      let number = errno
      guard number == EWOULDBLOCK || number == EINTR else {
        _ = close(descriptor)
        throw problem(path, "cannot be locked", number)
      }
      _ = usleep(20_000)
    }
    _ = close(descriptor)
    throw CertificateProblem(
      "another command is modifying \(directory)", hint: "try again when it has finished")
  }

  package static func unlock(_ lock: Int32) { _ = close(lock) }

  /// Removes trailing slashes, so that paths below the directory read well in messages.
  static func trimmed(_ path: String) -> String {
    var path = path
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    return path
  }

  /// Makes new and changed names in a directory durable.
  package static func syncDirectory(_ path: String) throws(CertificateProblem) {
    do { try Files.sync(path) } catch { throw problem(error) }
  }
}

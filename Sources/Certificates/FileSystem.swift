import Glibc
package import Units

/// The system calls of this module. What fails is said in a sentence that names the file.
package enum FileSystem {
  /// A certificate has some 700 bytes. Longer files are bundles of public authorities, none of
  /// which may be trusted here.
  static let maxBytes = 65_536

  package static func read(_ path: String) throws(CertificateProblem) -> Bytes {
    let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw problem(path, "cannot be read", errno) }
    defer { _ = close(descriptor) }
    var bytes = Bytes()
    var chunk = Bytes(repeating: 0, count: 16_384)
    while bytes.count <= maxBytes {
      let count = unsafe chunk.withUnsafeMutableBytes { buffer in
        unsafe Glibc.read(descriptor, buffer.baseAddress, buffer.count)
      }
      if count == 0 { return bytes }
      if count > 0 {
        bytes += chunk[..<count]
      } else if errno != EINTR {
        throw problem(path, "cannot be read", errno)
      }
    }
    throw tooLarge(path)
  }

  static func tooLarge(_ path: String) -> CertificateProblem {
    CertificateProblem(
      "\(path) is larger than \(ByteCount(maxBytes))",
      hint: "it should hold the certificates of this cluster only")
  }

  package static func exists(_ path: String) -> Bool { unsafe access(path, F_OK) == 0 }

  /// `FILE cannot be read: permission denied`.
  package static func problem(_ path: String, _ what: String, _ number: Int32) -> CertificateProblem
  {
    var why = "error \(number)"
    if let text = unsafe strerror(number) { why = unsafe String(cString: text) }
    return CertificateProblem("\(path) \(what): \(why.prefix(1).lowercased())\(why.dropFirst())")
  }

  // MARK: Directories

  /// Creates a directory that only its owner can read. An existing one is fine.
  package static func makeDirectory(_ path: String) throws(CertificateProblem) {
    if unsafe mkdir(path, 0o700) == 0 { return try syncDirectory(parent(of: path)) }
    guard errno == EEXIST else { throw problem(path, "cannot be made", errno) }
  }

  /// The names in a directory, sorted, without hidden ones.
  package static func names(in path: String, skipping prefix: String = ".")
    throws(CertificateProblem) -> [String]
  {
    guard let directory = unsafe opendir(path) else { throw problem(path, "cannot be read", errno) }
    defer { unsafe closedir(directory) }
    var names: [String] = []
    while let entry = unsafe readdir(directory) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        unsafe pointer.withMemoryRebound(to: CChar.self, capacity: 256) {
          unsafe String(cString: $0)
        }
      }
      if !name.hasPrefix(prefix) { names.append(name) }
    }
    return names.sorted()
  }

  /// Waits for others that change this directory, for up to 10 s. Returns what `unlock` takes.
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
      "another command changes \(directory)", hint: "try again when it has ended")
  }

  package static func unlock(_ lock: Int32) { _ = close(lock) }

  /// `pki/` as `pki`, so that paths below it read well.
  static func trimmed(_ path: String) -> String {
    var path = path
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    return path
  }

  package static func parent(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// Makes new and changed names in a directory durable.
  package static func syncDirectory(_ path: String) throws(CertificateProblem) {
    let descriptor = unsafe open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard descriptor >= 0 else { throw problem(path, "cannot be read", errno) }
    defer { _ = close(descriptor) }
    guard fsync(descriptor) == 0 else { throw problem(path, "cannot be synced", errno) }
  }
}

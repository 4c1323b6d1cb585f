import Certificates
import Files
import Glibc
public import Units

/// A file with one key per line, each 32 bytes in base64. Empty lines and `#` comments are skipped.
public struct KeyFile: Sendable {
  static let maxKeys = 16

  private let path: String

  public init(_ path: String) { self.path = path }

  /// Returns the path of the key file that `carillon-start` creates next to a configuration file,
  /// or nil if it does not exist.
  public static func path(besideConfiguration file: String) -> String? {
    let path = Files.parent(of: file) + "/keys/secret.key"
    return Files.exists(path) || errno == EACCES ? path : nil
  }

  /// Returns the file's keys, of which there is at least one.
  public func read() throws(KeyProblem) -> [SecretKey] {
    let keys = try lines().compactMap(\.key)
    guard (1...KeyFile.maxKeys).contains(keys.count) else {
      throw problem("contains \(keys.count) keys, but must contain 1 to \(KeyFile.maxKeys)")
    }
    return keys
  }

  /// Returns the line of a random key.
  public static func newLine() -> Bytes {
    Base64.encode((0..<SecretKey.size).map { _ in UInt8.random(in: 0...255) }) + [
      UInt8(ascii: "\n")
    ]
  }

  /// Returns a node's key file with the keys that follow its last one in another node's file. Earlier
  /// keys are not copied, so a key that was deleted after a rotation does not return.
  public static func merging(_ other: Bytes, into own: Bytes) -> Bytes {
    func keys(_ file: Bytes) -> [Bytes] {
      file.split(separator: UInt8(ascii: "\n")).map(keyText).filter {
        Base64.decode($0[...])?.count == SecretKey.size
      }
    }
    let (mine, theirs) = (keys(own), keys(other))
    let start = mine.last.map { (theirs.lastIndex(of: $0) ?? theirs.count) + 1 } ?? 0
    let added = theirs.dropFirst(start).filter { !mine.contains($0) }.prefix(
      max(0, maxKeys - mine.count))
    let end = [UInt8(ascii: "\n")]
    return own + (added.isEmpty || own.isEmpty || own.last == end[0] ? [] : end)
      + added.flatMap { $0 + end }
  }

  private static func keyText(_ line: ArraySlice<UInt8>) -> Bytes {
    line.prefix { $0 != UInt8(ascii: "#") }.filter { !" \t\r".utf8.contains($0) }
  }

  /// Appends a random key, creating the file if it is missing. The file is modified in place,
  /// because a running handler could see a replacement if only the file itself is hidden.
  public func addKey() throws(KeyProblem) -> KeyID {
    let old = Files.exists(path) ? try lines() : []
    guard old.compactMap(\.key).count < KeyFile.maxKeys else {
      throw problem("already contains the maximum of \(KeyFile.maxKeys) keys: remove an old one")
    }
    let key = KeyFile.newLine()
    let line = (old.last?.isEmpty == false ? [UInt8(ascii: "\n")] : []) + key
    let directory = Files.parent(of: path)
    do throws(CertificateProblem) {
      try FileSystem.makeDirectory(directory)
      let file = unsafe open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o600)
      guard file >= 0 else { throw FileSystem.problem(path, "cannot be written", errno) }
      defer { _ = close(file) }
      let end = lseek(file, 0, SEEK_END)
      errno = ENOSPC
      guard unsafe write(file, line, line.count) == line.count, fsync(file) == 0 else {
        let problem = FileSystem.problem(path, "cannot be written", errno)
        // A partial line would make the other keys unusable.
        _ = ftruncate(file, end)
        throw problem
      }
      try FileSystem.syncDirectory(directory)
    } catch {
      throw KeyProblem(error.sentence)
    }
    return SecretKey(Base64.decode(key.dropLast()) ?? []).id
  }

  /// The path to hide from handlers. This is the file's directory if it contains nothing else,
  /// because that also covers a file that is replaced or created later. Names that begin with two
  /// dots are ignored, since Kubernetes keeps its copies there.
  public var privatePath: String {
    let directory = Files.parent(of: path)
    let names = try? FileSystem.names(in: directory, skipping: "..")
    return names?.allSatisfy { path.hasSuffix("/" + $0) } == true ? directory : path
  }

  private func lines() throws(KeyProblem) -> [(key: SecretKey?, isEmpty: Bool)] {
    var lines: [(key: SecretKey?, isEmpty: Bool)] = []
    for line in try contents().split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    {
      let text = KeyFile.keyText(line)
      if text.isEmpty {
        lines.append((nil, line.isEmpty))
      } else if let bytes = Base64.decode(text[...]), bytes.count == SecretKey.size {
        lines.append((SecretKey(bytes), false))
      } else {
        throw problem(
          "has an invalid key on line \(lines.count + 1): a key must be 32 bytes in base64")
      }
    }
    return lines
  }

  private func contents() throws(KeyProblem) -> Bytes {
    var status = stat()
    if unsafe stat(path, &status) == 0 {
      // Reading a pipe would block.
      guard status.st_mode & S_IFMT == S_IFREG else { throw problem("is not a regular file") }
      guard status.st_mode & 0o006 == 0 else {
        let mode = String(status.st_mode & 0o777, radix: 8)
        throw problem(
          "is not used because other users can access it (mode \(mode)): run chmod o-rw on it")
      }
    }
    do { return try FileSystem.read(path) } catch {
      throw KeyProblem("the key file \(error.sentence)")
    }
  }

  private func problem(_ what: String) -> KeyProblem { KeyProblem("the key file \(path) \(what)") }
}

import Files
import Glibc
import TestKit
import Testing
import Units

struct FilesTests {
  private let directory: TemporaryDirectory
  private var path: String { directory.path + "/file" }

  init() throws { directory = try TemporaryDirectory() }

  private func mode(of path: String) -> mode_t {
    var status = stat()
    return unsafe stat(path, &status) == 0 ? status.st_mode & 0o777 : 0
  }

  @Test(arguments: [(0, 0), (1, 0), (9, 10), (10, 10), (11, 10), (40_000, 40_000), (40_000, .max)])
  func readingRespectsTheLimit(size: Int, limit: Int) throws {
    let content = (0..<size).map { UInt8($0 % 251) }
    try Files.replace(path, with: content, isSecret: false)
    let whole = size <= limit ? content : nil
    do throws(FileError) {
      let bytes = try Files.read(path, limit: limit)
      #expect(bytes == whole)
    } catch {
      #expect(error.isTooLarge && whole == nil)
    }
    #expect(Files.readRegular(path, limit: limit) == whole)
    #expect(Files.prefix(of: path, limit: limit) == Bytes(content.prefix(limit)))
  }

  @Test(arguments: [("/missing", ENOENT), ("", EISDIR)])
  func readingReportsTheSystemError(name: String, code: Int32) {
    let path = directory.path + name
    let error = #expect(throws: FileError.self) { try Files.read(path, limit: 10) }
    #expect(error?.code == code && error?.path == path)
    #expect(Files.prefix(of: path, limit: 10) == nil && Files.readRegular(path, limit: 10) == nil)
  }

  @Test func readsFilesWithoutASize() throws {
    var ends: [Int32] = [0, 0]
    let result = unsafe pipe(&ends)
    try #require(result == 0)
    defer { close(ends[0]) }
    try Files.write([1, 2], to: ends[1])
    close(ends[1])
    #expect(try Files.read(from: ends[0], limit: 2) == [1, 2])
    #expect(Files.prefix(of: "/proc/self/status", limit: 5) == Bytes("Name:".utf8))
  }

  @Test(.timeLimit(.minutes(5))) func readRegularDoesNotWaitForAPipe() throws {
    let result = unsafe mkfifo(path, 0o600)
    #expect(result == 0 && Files.readRegular(path, limit: 10) == nil)
  }

  @Test(arguments: [(true, 0o600), (false, 0o644)] as [(Bool, mode_t)])
  func replacingKeepsTheMode(isSecret: Bool, initial: mode_t) throws {
    try Files.replace(path, with: [1], isSecret: isSecret)
    #expect(mode(of: path) == initial && Files.isReadableByOthers(path) == !isSecret)
    unsafe chmod(path, 0o640)
    try Files.replace(path, with: [2], isSecret: isSecret)
    #expect(mode(of: path) == 0o640 && Files.prefix(of: path, limit: 9) == [2])
  }

  @Test func replacingDoesNotWriteThroughALeftoverLink() throws {
    let other = directory.path + "/other"
    try Files.replace(other, with: [1], isSecret: false)
    unsafe symlink(other, path + ".part")
    try Files.replace(path, with: [2], isSecret: true)
    #expect(Files.prefix(of: other, limit: 9) == [1])
    #expect(Files.names(in: directory.path).sorted() == ["file", "other"])
  }

  @Test func failedReplacementLeavesNoTemporaryFile() throws {
    unsafe mkdir(path, 0o700)
    let error = #expect(throws: FileError.self) {
      try Files.replace(path, with: [], isSecret: false)
    }
    #expect(error?.step == .replaced && Files.names(in: directory.path) == ["file"])
  }

  @Test func directoriesAreListedMeasuredAndRemoved() throws {
    let link = directory.path + "/link"
    unsafe mkdir(path, 0o700)
    unsafe symlink(path, link)
    for name in ["a", ".b"] { try Files.replace(path + "/" + name, with: [1], isSecret: false) }
    #expect(try Files.list(path).sorted() == [".b", "a"] && Files.list(path, limit: 1).count == 1)
    #expect(Files.isRealDirectory(path) && !Files.isRealDirectory(link))
    let top = Files.size(below: directory.path, levels: 0)
    #expect(Files.size(below: directory.path) == top + Files.size(below: path))
    Files.removeAll(path)
    let error = #expect(throws: FileError.self) { try Files.list(path) }
    #expect(error?.isMissing == true)
  }
}

import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Control

/// Files that users pass to commands: every encoding that editors write is read, or the error names
/// the problem.
@Suite struct FileTests {
  /// Calls `body` with a temporary folder that has these files, and removes it afterwards.
  static func with<Result>(
    _ files: [(String, Bytes)], _ body: (String) throws -> Result
  ) throws -> Result {
    let folder = try TemporaryDirectory()
    for (name, bytes) in files {
      let path = folder.path + "/" + name
      try Data(bytes).write(to: URL(filePath: path))
      let mode = name.hasSuffix(".sh") ? 0o755 : 0o644
      try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }
    return try body(folder.path)
  }

  static let manifest =
    #"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"a","handler":"a.sh"}]}}}"#

  static func problem(_ files: [(String, Bytes)]) throws -> Problem {
    try with(files) { folder in
      try #require(throws: Problem.self) { try ModuleFolder.read(folder) }
    }
  }

  @Test func byteOrderMarkIsRemovedFromAManifest() throws {
    let script = Bytes("#!/bin/sh\n".utf8)
    for mark in [[], [0xEF, 0xBB, 0xBF]] as [Bytes] {
      let files = [("module.json", mark + Bytes(FileTests.manifest.utf8)), ("a.sh", script)]
      let folder = try FileTests.with(files) { try ModuleFolder.read($0) }
      #expect(folder.manifest == Bytes(FileTests.manifest.utf8))
      #expect(folder.warnings.isEmpty)
    }
  }

  @Test func errorShowsALineWithAWindowsLineEnd() throws {
    let problem = try FileTests.problem([
      ("module.json", Bytes("{\"name\":\"ü\",\r\n \"version\":\"ü\",,\r\n}".utf8))
    ])
    #expect(
      problem.message.hasSuffix(
        "module.json, line 2, column 16: expected a key in quotes, found ','"))
    #expect(problem.excerpt == [" \"version\":\"ü\",,", "               ^"])
  }

  @Test func hintNamesATypographicQuote() throws {
    let problem = try FileTests.problem([("module.json", Bytes("{“name”: 1}".utf8))])
    #expect(problem.hint == "“ is a typographic quote; replace it with \"")
  }

  @Test func handlerThatCannotStartIsNotUploaded() throws {
    let manifest = ("module.json", Bytes(FileTests.manifest.utf8))
    let windows = try FileTests.problem([manifest, ("a.sh", Bytes("#!/bin/sh\r\n".utf8))])
    #expect(
      windows.message
        == "a.sh has Windows line endings, so its #! line names the interpreter '/bin/sh\\r'")
    let marked = try FileTests.problem([
      manifest, ("a.sh", [0xEF, 0xBB, 0xBF] + Bytes("#!/bin/sh\n".utf8)),
    ])
    #expect(marked.message.contains("byte order mark"))
  }

  @Test func everyHandlerThatCannotStartIsReportedWithItsPlace() throws {
    let manifest = """
      {"capabilities": {"jobs": {"handlers": [
        {"name": "a", "handler": "gone.sh"},
        {"name": "b", "handler": "a.sh"}]},
       "events": {"listeners": [{"event": "e", "handler" : "plain.txt"}]}}}
      """
    let files = [
      ("module.json", Bytes(manifest.utf8)), ("a.sh", Bytes("#!/bin/sh\n".utf8)),
      ("plain.txt", Bytes("text\n".utf8)),
    ]
    let reports = try FileTests.with(files) { try ModuleManifest(in: $0).reports }
    #expect(
      reports.map(\.path) == [
        "/capabilities/jobs/handlers/0/handler", "/capabilities/events/listeners/0/handler",
      ])
    #expect(reports.map(\.line) == [2, 4])
    #expect(reports.map(\.column) == [28, 54])
    #expect(reports.first?.message.contains("gone.sh in module.json does not exist") == true)
    #expect(reports.last?.message.contains("plain.txt is not executable; run: chmod +x") == true)
  }

  @Test func warnsOfATimeoutBelowASecond() throws {
    let manifest = FileTests.manifest.replacing("}]", with: ",\"timeout\":60}]")
    let files = [
      ("module.json", Bytes(manifest.utf8)), ("a.sh", Bytes("#!/bin/sh\n".utf8)),
    ]
    let warnings = try FileTests.with(files) { try ModuleFolder.read($0).warnings }
    #expect(warnings == ["the timeout of a is 60 ms; if you meant seconds, write \"60s\""])
  }

  @Test(arguments: [
    ("module.yaml", "name: other", "has several manifests (module.json, module.yaml)"),
    ("a.py", "def run(context):\n  pass", "a.py runs as a script and never calls its function"),
  ])
  func aModuleThatWouldNotRunWhatItsAuthorWroteIsRejected(name: String, text: String, error: String)
  {
    let manifest = FileTests.manifest.replacing("a.sh", with: name == "a.py" ? name : "a.sh")
    let files = [("module.json", manifest), ("a.sh", "#!/bin/sh\n"), (name, text)]
    let problem = #expect(throws: Problem.self) {
      try FileTests.with(files.map { ($0, Bytes($1.utf8)) }) { try ModuleFolder.read($0) }
    }
    #expect(problem?.message.contains(error) == true, "\(problem?.message ?? "")")
  }

  @Test func anEmptyFileIsNoPayload() {
    let problem = #expect(throws: Problem.self) {
      try FileTests.with([("p.json", [])]) { try Payload.read("@\($0)/p.json") }
    }
    #expect(problem?.message.hasSuffix("p.json is empty") == true)
  }

  @Test func readsAPayloadInUTF16() throws {
    let text = "{\r\n  \"seconds\": 1\r\n}\r\n"
    let units: [Bytes] = text.utf16.map { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    let utf16: Bytes = [0xFF, 0xFE] + units.joined()
    try FileTests.with([("p.json", utf16), ("bad.json", Bytes("{\n'a': 1}".utf8))]) { folder in
      #expect(try Payload.read("@\(folder)/p.json") == Bytes(text.utf8))
      let problem = try #require(throws: Problem.self) {
        try Payload.read("@\(folder)/bad.json")
      }
      #expect(problem.message.contains("bad.json, line 2, column 1"))
      #expect(problem.excerpt == ["'a': 1}", "^"])
    }
  }

  // MARK: Output

  @Test func printsAnObjectOnOneLine() throws {
    let event = Event(
      name: "a", payload: Bytes("{\r\n  \"x y\": \"a \\\" \\n b\",\n\t\"n\": [1, 2]\n}".utf8))
    #expect(!event.jsonLine.contains(where: { $0.isNewline }))
    #expect(event.jsonLine.contains(#""payload":{"x y":"a \" \n b","n":[1,2]}"#))
    #expect(try JSON(parsing: event.jsonLine) == JSON(parsing: event.json))
    #expect(JSONLine.payload(Bytes("two\nlines of text".utf8)) == "two lines of text")
  }
}

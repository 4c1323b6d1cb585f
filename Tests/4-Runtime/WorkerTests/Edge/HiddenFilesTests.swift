import Archives
import Foundation
import Messages
import Sandbox
import TestKit
import Testing
import Units

@testable import Worker

@Suite struct HiddenFilesTests {
  /// Which of the two depends on the host, and on who runs the tests.
  @Test func hidesTheKeyOrReportsThatItIsVisible() async throws {
    let script = "cat \"${PWD%/worker/*}/keys/key.pem\" 2> /dev/null; echo end"
    try await FakeCluster.run(
      ["curious": script], hiding: ["keys"],
      prepare: { directory in
        try FileManager.default.createDirectory(
          atPath: directory + "/keys", withIntermediateDirectories: true)
        try Data("secret\n".utf8).write(to: URL(filePath: directory + "/keys/key.pem"))
      }
    ) { cluster in
      let completion = try await cluster.completion(try await cluster.lease("curious"))
      let isReported = try #require(completion.report).unenforced.contains {
        $0.hasPrefix(SupervisorReport.hiddenFiles)
      }
      let lines = try await cluster.on { $0.lines.map(\.text) }
      #expect(lines == (isReported ? ["secret", "end"] : ["end"]))
    }
  }

  @Test func logSaysHowToProtectTheKey() {
    let gaps = [SupervisorReport.sandbox, SupervisorReport.hiddenFiles + " (no namespaces)"]
    #expect(
      WorkerLoop.warnings(about: gaps, hidesKeys: true) == [
        "not enforced on this host: the node's files hidden (no namespaces)",
        "handlers can read this node's key: run them in a separate 'clusterd worker' under another user",
      ])
    #expect(WorkerLoop.warnings(about: gaps, hidesKeys: false).count == 1)
    #expect(WorkerLoop.warnings(about: ["network"], hidesKeys: true).count == 1)
  }

  /// An earlier handler may have left it there.
  @Test func replacesALinkInsteadOfABundle() throws {
    let temporary = try TemporaryDirectory()
    let (root, outside) = (temporary.path + "/bundles", temporary.path + "/outside")
    let bundle = try LoopTests.tar(LoopTests.example)
    let hash = ContentHash(of: bundle).description
    let store = try BundleStore(root: root, unpacker: BundleReader.unpack)
    try FileManager.default.createDirectory(
      atPath: outside, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    try FileManager.default.createSymbolicLink(
      atPath: "\(root)/\(hash)", withDestinationPath: outside)
    try store.add(hash, bundle, number: 1)
    #expect(store.contains(hash))
    #expect(!HostFiles.isLink("\(root)/\(hash)"))
    let attributes = try FileManager.default.attributesOfItem(atPath: outside)
    #expect(attributes[.posixPermissions] as? Int == 0o700)
  }

  @Test(arguments: ["bundles", "bundles/incoming", "scratch", "sessions"])
  func refusesLinksInTheWorkersDirectory(_ name: String) throws {
    let temporary = try TemporaryDirectory()
    var options = WorkerOptions(name: "w1", directory: temporary.path + "/worker")
    let path = "\(options.directory)/\(name)"
    try HostFiles.makeDirectories(path)
    options.hidesKeys = true
    try options.check()
    try FileManager.default.removeItem(atPath: path)
    try FileManager.default.createSymbolicLink(atPath: path, withDestinationPath: "/tmp")
    let conflict = #expect(throws: WorkerOptions.Conflict.self) { try options.check() }
    #expect(conflict?.description.hasPrefix("\(path) is a symbolic link") == true)
    // Where no key is hidden, another disk may be linked there.
    options.hidesKeys = false
    try options.check()
  }

  @Test(
    arguments: [
      ("/etc/carillon", "/etc/carillon/handlers", false),
      ("/etc/carillon/", "/etc/carillon", false),
      ("/etc/carillon/keys", "/etc/carillon", true),
      ("/etc/carillon", "/etc/carillon-handlers", true),
      ("/etc/carillon", nil, true),
    ] as [(String, String?, Bool)])
  func handlersMustNotBeHiddenThemselves(
    _ hidden: String, _ handlers: String?, _ isValid: Bool
  ) throws {
    var options = WorkerOptions(name: "w1", directory: "/var/lib/worker")
    options.hidden = [hidden]
    options.handlers = handlers
    if isValid {
      try options.check()
    } else {
      #expect(throws: WorkerOptions.Conflict.self) { try options.check() }
    }
  }
}

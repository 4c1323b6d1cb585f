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

  private static let noNamespaces = [SupervisorReport.hiddenFiles + " (cannot create namespaces)"]

  @Test(
    arguments: [
      (true, .host, [], noNamespaces, true), (true, .host, ["*"], noNamespaces, true),
      (true, .host, ["daemon", "root"], noNamespaces, true),
      (true, .host, ["daemon"], noNamespaces, !HostFiles.isRoot),
      (true, .off, [], noNamespaces, false), (false, .host, [], noNamespaces, false),
      (true, .host, [], [SupervisorReport.sandbox], false),
      (
        true, .host, [], ["\(SupervisorReport.hiddenFiles) (\(SupervisorReport.neededFiles) /etc)"],
        false
      ),
    ] as [(Bool, WorkerRules.Isolation, [String], [String], Bool)])
  func workerThatCannotHideCredentialsRunsOnlyOtherUsersJobs(
    requires: Bool, isolation: WorkerRules.Isolation, users: [String], gaps: [String],
    declines: Bool
  ) {
    var options = WorkerOptions(name: "w1", directory: "/var/lib/worker")
    (options.requiresHiding, options.rules.isolation, options.rules.users) = (
      requires, isolation, users
    )
    let reason = options.exposure(lacking: gaps) ?? ""
    let remedies = ["separate worker", "--worker-users", "--worker-isolation none"]
    #expect(declines ? remedies.allSatisfy { reason.contains($0) } : reason.isEmpty, "\(reason)")
  }

  @Test(
    .enabled(if: HostFiles.isRoot),
    arguments: [(0o644, 0o755, true), (0o600, 0o755, false), (0o644, 0o700, false)])
  func tokenThatOtherUsersMayReadStopsTheirJobs(mode: Int, folderMode: Int, declines: Bool) throws {
    let temporary = try TemporaryDirectory()
    var options = WorkerOptions(name: "w1", directory: temporary.path + "/worker")
    let token = temporary.path + "/token"
    try Data("made-up".utf8).write(to: URL(filePath: token))
    for (path, mode) in [(token, mode), (temporary.path, folderMode)] {
      try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }
    (options.requiresHiding, options.hidden, options.rules.users) = (true, [token], ["daemon"])
    #expect((options.exposure(lacking: Self.noNamespaces)?.contains("/token") == true) == declines)
  }

  @Test(arguments: [
    ("TOP/data/pki:/x", false), ("TOP/data:/x:ro", false), ("/:/host", false),
    ("TOP/link:/x", false),
    ("TOP/out:/a:ro,Z,.TOP/data:/b", false), ("TOP/out:/x", true), ("named:/x", true),
  ])
  func containersCannotMountCredentials(volumes: String, isAllowed: Bool) throws {
    let temporary = try TemporaryDirectory()
    let top = temporary.path
    for name in ["/data/pki", "/out"] { try HostFiles.makeDirectories(top + name) }
    try FileManager.default.createSymbolicLink(
      atPath: top + "/link", withDestinationPath: "data/pki")
    var options = WorkerOptions(name: "w1", directory: top + "/worker")
    (options.requiresHiding, options.hidden) = (true, [top + "/data/pki"])
    var launch = Launch()
    launch.launcherOptions = [Label("volumes", volumes.replacingOccurrences(of: "TOP", with: top))]
    #expect(((try? options.checkVolumes(of: launch)) != nil) == isAllowed)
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

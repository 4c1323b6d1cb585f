import Definitions
import GRPC
import Glibc
import Journal
import Logging
import NIOCore
import NIOPosix
import NodeTestKit
import Queries
import Raft
import Replica
import StateMachine
import Storage
import TestKit
import Testing
import Units

@testable import Node

/// A node that cannot read its files sets them aside for the operator and joins again as a wiped
/// node. It never does so if its copy may be the only one.
struct UnreadableDataTests {
  /// Damage to the files of a stopped node.
  enum Damage: CaseIterable {
    case identityFlipped, identityGone, logHeadersFlipped, logGone, pointerFlipped, manifestCut
    case currentGone, stateGone

    func apply(to data: String) {
      switch self {
      case .identityFlipped: FileDamage.flip(data + "/identity", at: [20, 4_116])
      case .identityGone: Directory.remove(data + "/identity")
      case .logHeadersFlipped:
        // Both copies of the header, in every segment in use.
        for name in Directory.names(data + "/log")
        where name.hasSuffix(".seg") && !name.hasPrefix("s") {
          FileDamage.flip(data + "/log/" + name, at: [40, 4_136])
        }
      case .logGone: Directory.remove(data + "/log")
      case .pointerFlipped: FileDamage.flip(data + "/state/current", at: [9])
      case .manifestCut:
        for name in Directory.names(FileDamage.stateDirectory(data))
        where name.hasPrefix("MANIFEST") {
          FileDamage.flip(FileDamage.stateDirectory(data) + "/" + name, at: [20, 30])
        }
      case .currentGone: Directory.remove(FileDamage.stateDirectory(data) + "/CURRENT")
      case .stateGone: Directory.remove(data + "/state")
      }
    }
  }

  @Test func unreadableDataIsSetAsideAndItsNodeRejoinsAsANewOne() async throws {
    var cluster = try await ThreeNodes.start(compacts: true)
    // The founder's configuration names nobody to join, and still says that it founds.
    for (index, damage) in [(0, Damage.identityFlipped), (0, .logHeadersFlipped)]
      + Damage.allCases.map({ (2, $0) })
    {
      let data = cluster.options[index].dataDirectory
      let before = try await cluster.client.status(cluster.nodes[index])
      for _ in 0..<5 { #expect(try await cluster.write(1)) }
      await cluster.nodes[index].stop()
      damage.apply(to: data)
      try await cluster.start(index)
      let name = before.name
      try await eventually("\(damage): \(name) is a voter again", else: cluster.printStatus) {
        let status = try await cluster.client.status(cluster.nodes[1])
        let own = status.members.filter { $0.name == name }
        return status.members.count == 3 && own.map(\.incarnation) != [before.incarnation]
          && own.allSatisfy { $0.role == .voter }
      }
      let after = try await cluster.client.status(cluster.nodes[index])
      #expect(after.cluster == before.cluster, "\(damage)")
      #expect(after.incarnation != before.incarnation, "\(damage)")
      let kept = Directory.names(data).filter { $0.hasPrefix("damaged-") }
      #expect((1...2).contains(kept.count), "\(damage): \(kept)")
      #expect(try await cluster.write(index), "\(damage)")
    }
    try await cluster.digestsAgree()
    try await cluster.stop()
  }

  /// The scrub and the check of free space use the state every second. While a snapshot replaced
  /// the state, they found it closed, and the node ended.
  @Test func readersWaitWhileASnapshotReplacesTheState() async throws {
    let cluster = try await ThreeNodes.start(compacts: false)
    #expect(try await cluster.write(2))
    let node = cluster.nodes[2]
    let asked = cluster.host.group.next().makePromise(of: Bool.self)
    node.onLoop { node in
      guard let disk = node.disk else { return asked.succeed(false) }
      node.maintenance.scrub = Scrub()
      disk.hasDeletedRows = true
      disk.releaseState().stop()
      node.continueScrub()
      node.reclaim()
      disk.read(StoreReadID(.max), [.get([1])])
      disk.hashContents(.own(.max), of: "nowhere")
      disk.checkpoint(
        .own(.max), into: "nowhere",
        SnapshotManifest(
          position: .zero, configurationIndex: .zero, configuration: [], digest: .zero, files: []))
      // The state stays closed. Reads that were already ordered get nothing, and the others wait.
      _ = disk.releaseState()
      asked.succeed(node.maintenance.scrub.next == [] && !node.maintenance.scrub.isReading)
    }
    #expect(try await asked.futureResult.get())
    // By then the results of these reads have arrived.
    for _ in 0..<3 { #expect(try await cluster.write(1)) }
    let end = cluster.host.group.next().makePromise(of: NodeEnd?.self)
    node.onLoop { end.succeed($0.end) }
    #expect(try await end.futureResult.get() == nil)
    try await cluster.stop()
  }

  /// A snapshot brings changes without a notice for each. A caller that waited for the end of an
  /// execution, which the snapshot had, would wait for ever.
  @Test func watchersLearnThatASnapshotReplacedTheState() async throws {
    var cluster = try await ThreeNodes.start(compacts: true)
    for _ in 0..<5 { #expect(try await cluster.write(1)) }
    let loop = cluster.host.group.next()
    let change = loop.makePromise(of: ExecutionChange.self)
    let events = loop.makePromise(of: [UInt64].self)
    var isEarly = false
    // On a busy machine the snapshot may arrive before the test watches. Then the test tries again.
    while !isEarly {
      await cluster.nodes[2].stop()
      Damage.logGone.apply(to: cluster.options[2].dataDirectory)
      try await cluster.start(2)
      let registered = loop.makePromise(of: Bool.self)
      cluster.nodes[2].onLoop { node in
        guard node.appliedPosition.index == .zero else { return registered.succeed(false) }
        _ = node.watch(execution: RecordID(1)) { if $0 == .replaced { change.succeed($0) } }
        _ = node.watchEvents { if $1 == 0 { events.succeed([$0, $1]) } }
        registered.succeed(true)
      }
      isEarly = try await registered.futureResult.get()
    }
    #expect(try await change.futureResult.get() == .replaced)
    #expect(try await events.futureResult.get() == [0, 0])
    try await cluster.stop()
  }

  @Test func nodeKeepsItsIdentityIfItsLogRebuildsTheState() async throws {
    for damage in [Damage.manifestCut, .pointerFlipped, .currentGone] {
      var cluster = try await ThreeNodes.start(compacts: false)
      for _ in 0..<20 { #expect(try await cluster.write(0)) }
      let data = cluster.options[2].dataDirectory
      let before = try await cluster.client.status(cluster.nodes[2])
      await cluster.nodes[2].stop()
      damage.apply(to: data)
      try await cluster.start(2)
      try await eventually("\(damage): caught up") {
        let status = try await cluster.client.status(cluster.nodes[2])
        return status.appliedIndex >= before.appliedIndex
      }
      let after = try await cluster.client.status(cluster.nodes[2])
      #expect(after.incarnation == before.incarnation, "\(damage)")
      #expect(after.node == before.node, "\(damage)")
      try await cluster.digestsAgree()
      try await cluster.stop()
    }
  }

  @Test func damagedConfigurationIsRestoredFromTheNoteOfTheMembers() async throws {
    var cluster = try await ThreeNodes.start(compacts: false) { _, options in
      // Entries that the state has already stored are not needed from the log. So nothing may be
      // written to the state before the stop.
      options.replica.overlayAge = .minutes(10)
      options.replica.flushAge = .minutes(10)
    }
    for _ in 0..<5 { #expect(try await cluster.write(0)) }
    let data = cluster.options[2].dataDirectory
    let before = try await cluster.client.status(cluster.nodes[2])
    try await eventually("the members are noted") {
      DataDirectory.savedMembership(path: data).flatMap {
        Configuration(decoding: $0.configuration)
      }
      .map { $0.voters.count == 3 && !$0.isJoint } ?? false
    }
    await cluster.nodes[2].stop()
    let note = try #require(DataDirectory.savedMembership(path: data))
    var flipped = 0
    for name in Directory.names(data + "/log") where name.hasSuffix(".seg") {
      let path = data + "/log/" + name
      for index in FileDamage.find(note.configuration, in: path) {
        FileDamage.flip(path, at: [index + 2])
        flipped += 1
      }
    }
    try #require(flipped == 1)
    try await cluster.start(2)
    try await eventually("it goes on as who it was") {
      let after = try await cluster.client.status(cluster.nodes[2])
      return after.incarnation == before.incarnation && after.appliedIndex >= before.appliedIndex
    }
    #expect(Directory.names(data).allSatisfy { !$0.hasPrefix("damaged-") })
    try await cluster.digestsAgree()
    try await cluster.stop()
  }

  @Test func nodeThatMayHoldTheOnlyCopyMovesNothing() async throws {
    let host = try NodeHost(threads: 2, services: ClusterTests.serve) {
      $0.replica.overlayAge = .milliseconds(5)
      $0.replica.flushAge = .milliseconds(20)
      $0.replica.tailEntries = 2
    }
    let client = TestClient(host.group.next())
    for (number, damage) in Damage.allCases.enumerated() {
      var options = host.options("n\(number)", founds: true)
      let node = try await host.start(options)
      try await eventually("a member") { try await client.write(node.address).code == .ok }
      for _ in 0..<20 { #expect(try await client.write(node.address).code == .ok) }
      try await eventually("a compacted log") {
        try await client.status(node).firstIndex.rawValue > 3
      }
      await node.stop()
      damage.apply(to: options.dataDirectory)
      let before = Directory.names(options.dataDirectory)
      // Whether the node has others to ask makes no difference.
      options.join = number % 2 == 0 ? [] : [Address(host: "127.0.0.1", port: 1)]
      for isNoted in [true, false] {
        if !isNoted { Directory.remove(options.dataDirectory + "/members") }
        let end = await host.refusal(of: options)
        let text = end?.description ?? "started"
        #expect(end?.code == .data, "\(damage): \(text)")
        #expect(text.contains("nothing was moved"), "\(damage): \(text)")
        #expect(text.contains("clusterctl backup restore"), "\(damage): \(text)")
        #expect(text.contains("only voter") == isNoted, "\(damage): \(text)")
      }
      let after = Directory.names(options.dataDirectory)
      #expect(!after.contains { $0.hasPrefix("damaged-") }, "\(damage)")
      #expect(Set(after).isSuperset(of: Set(before).subtracting(["members"])), "\(damage)")
    }
    try await host.shutDown()
  }
}

/// Three nodes with real disks in one process, each of which can be stopped and started.
struct ThreeNodes {
  let host: NodeHost
  let log = LogRecorder()
  let client: TestClient
  var options: [NodeOptions] = []
  var nodes: [RunningNode] = []

  /// - Parameter compacts: whether the log is compacted as soon as its entries are flushed.
  static func start(
    compacts: Bool, _ adjust: (Int, inout NodeOptions) -> Void = { _, _ in }
  ) async throws -> ThreeNodes {
    let host = try NodeHost(services: ClusterTests.serve)
    var cluster = ThreeNodes(host: host, client: TestClient(host.group.next()))
    for number in 1...3 {
      var options = host.options(
        "n\(number)", founds: number == 1, join: cluster.nodes.map(\.address))
      options.replica.replaceAfter = .milliseconds(300)
      if compacts {
        options.replica.overlayAge = .milliseconds(5)
        options.replica.flushAge = .milliseconds(20)
        options.replica.tailEntries = 2
      }
      adjust(number - 1, &options)
      cluster.options.append(options)
      try await cluster.start(number - 1)
      cluster.options[number - 1].listen = cluster.nodes[number - 1].address
    }
    let first = cluster.nodes[0]
    try await eventually("three voters") { try await cluster.client.voters(first) == 3 }
    return cluster
  }

  mutating func start(_ index: Int) async throws {
    let node = try await host.start(options[index], logger: log.logger(index))
    if index < nodes.count { nodes[index] = node } else { nodes.append(node) }
  }

  /// Prints the status of each node and its last log lines.
  func printStatus() async throws {
    for index in nodes.indices {
      print("\(options[index].name): \(try await client.status(nodes[index]))")
      for line in log.lines(of: index).suffix(40) { print("  \(line)") }
    }
  }

  func write(_ index: Int) async throws -> Bool {
    try await client.writeWithRetry(nodes[index].address).code == .ok
  }

  func digestsAgree() async throws {
    try await eventually("equal digests at an equal index") {
      var seen: Set<String> = []
      for node in nodes {
        let status = try await client.status(node)
        seen.insert("\(status.appliedIndex) \(status.digest)")
      }
      return seen.count == 1
    }
  }

  func stop() async throws {
    for node in nodes { await node.stop() }
    try await host.shutDown()
  }
}

/// Reads files and damages them.
enum FileDamage {
  static func flip(_ path: String, at places: [Int]) {
    let file = unsafe open(path, O_RDWR)
    guard file >= 0 else {
      Issue.record("no \(path)")
      return
    }
    defer { close(file) }
    for index in places {
      var byte: UInt8 = 0
      guard unsafe pread(file, &byte, 1, off_t(index)) == 1 else { continue }
      byte ^= 0x5a
      _ = unsafe pwrite(file, &byte, 1, off_t(index))
    }
  }

  /// The offsets at which the bytes begin.
  static func find(_ wanted: Bytes, in path: String) -> [Int] {
    let file = unsafe open(path, O_RDONLY)
    guard file >= 0, let first = wanted.first else { return [] }
    defer { close(file) }
    // Everything that a test writes is at the start of the segment.
    var bytes = Bytes(repeating: 0, count: 1 << 20)
    let count = unsafe bytes.withUnsafeMutableBytes { unsafe read(file, $0.baseAddress, $0.count) }
    return (0..<max(0, count - wanted.count)).filter {
      bytes[$0] == first && bytes[$0..<$0 + wanted.count].elementsEqual(wanted)
    }
  }

  static func stateDirectory(_ data: String) -> String {
    data + "/state/" + (Directory.names(data + "/state").first { $0.hasPrefix("db-") } ?? "")
  }
}

internal import Checkers
internal import Client
internal import GRPC
internal import Glibc
internal import Messages
internal import NIOCore
internal import NIOPosix
public import Units

/// Runs one scenario, from starting the cluster to the verdict.
public actor Run {
  /// Something that happened to the cluster, for the timeline.
  public struct Mark: Hashable, Sendable {
    public enum Kind: String, Hashable, Sendable {
      case fault
      case undone
      case leader
      case note
    }
    /// The time since the run began.
    public var time: TimeSpan
    public var kind: Kind
    public var text: String
  }

  /// One pass through the steps.
  struct Try: Sendable {
    var began: Monotonic
    /// The time of the first step that disturbs the cluster.
    var fault: Monotonic?
    var undone: Monotonic
    var ended: Monotonic
    /// The number of expected leader changes: one for each transfer, and one for all other faults
    /// together.
    var expectedLeaderChanges = 1
  }

  /// A period in which a node was faulty. Calls that go only to this node may fail meanwhile.
  struct FaultyPeriod: Hashable, Sendable {
    var nodeIndex: Int
    var from: Monotonic
    var to: Monotonic?
  }

  /// How many times a kind of fault was drawn, and how many times it took effect.
  struct Draw: Hashable, Sendable {
    var drawn = 0
    var effective = 0
  }

  let scenario: Scenario
  let options: LabOptions
  private let namespaces: Namespaces
  private let ledger: CleanupLedger
  private let printProgress: @Sendable (String) -> Void
  let group: MultiThreadedEventLoopGroup
  let names: LabNames
  let start: Monotonic
  let recorder: Recorder
  private(set) var lab: Lab?
  private(set) var addresses: [Address] = []
  /// The connection options of all clients.
  private(set) var clientOptions = ClientOptions()
  private(set) var marks: [Mark] = []
  private(set) var tries: [Try] = []
  private(set) var skipped: [String] = []
  private(set) var remarks: [String] = []
  private(set) var failures: [String] = []
  private(set) var watch: LeaderWatch?
  var generator: SeededGenerator
  /// The nodes that the last step selected.
  var victims: [Int] = []
  /// The number of leadership transfers since the run began.
  var transfers = 0
  /// Whether the next step cuts links at the same time. Such cuts are applied together.
  private(set) var moreCutsFollow = false
  var flaps: [Task<Void, Never>] = []
  /// The running checks of this try's clock faults.
  var clockChecks: [ClockCheck] = []
  /// Faults of this try that must have taken effect by its end.
  var watched: [Watched] = []
  /// Links that will be cut together with those of the next step.
  var pendingCuts: [LabNetwork.Link] = []
  /// When nodes were faulty: from a node's first fault of a try until its recovery or the try's end.
  private(set) var faultyPeriods: [FaultyPeriod] = []
  /// The faults that `random` drew.
  var draws: [Action.RandomMix.Kind: Draw] = [:]

  public init(
    _ scenario: Scenario, _ options: LabOptions, namespaces: Namespaces, ledger: CleanupLedger,
    printProgress: @escaping @Sendable (String) -> Void
  ) {
    self.scenario = scenario
    self.options = options
    self.namespaces = namespaces
    self.ledger = ledger
    self.printProgress = printProgress
    group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    var random = SystemRandomNumberGenerator()
    names = LabNames(run: RecordID(random.next() >> 16).text.suffix(8).lowercased())
    start = System.now
    recorder = Recorder(start: start)
    generator = SeededGenerator(seed: options.seed)
  }

  /// - Throws: `LabError` if the scenario cannot be run on this machine, or the cluster does not
  ///   start.
  public func run() async throws -> RunReport {
    try StockClient.check(scenario, options)
    try checkNextBuild()
    if options.endpoints.isEmpty { return try await runOwnCluster() }
    addresses = try options.endpoints.map { text in
      guard let address = Address(text) else {
        throw LabError(.usage, "invalid address '\(text)': use host:port, such as 127.0.0.1:7600")
      }
      if let reason = System.resolveError(ofHost: address.host) {
        throw LabError(.unavailable, "cannot resolve host '\(address.host)': \(reason)")
      }
      return address
    }
    clientOptions = try LabCertificates.optionsFromEnvironment(scenario)
    try checkFaultsArePossible()
    guard scenario.loads.contains(where: \.isStock) else { return try await load(folder: nil) }
    let folder = try makeFolder()
    defer { releaseFolder(folder) }
    return try await load(folder: folder)
  }

  private func checkNextBuild() throws {
    guard options.nextPrograms == nil else { return }
    for step in scenario.steps where step.action.upgrades {
      throw LabError(
        .usage,
        """
        \(scenario.path), line \(step.line): '\(step.text)' upgrades to another build: give its \
        directory with --next-bin
        """)
    }
  }

  /// Rejects faults that cannot be injected into an existing cluster, because a run that passes
  /// without its faults would prove nothing.
  private func checkFaultsArePossible() throws {
    guard scenario.workerNodes.isEmpty else {
      throw LabError(
        .usage, "\(scenario.path): 'load commands' needs the run's own nodes: omit --endpoint")
    }
    guard !options.isLoadOnly else { return }
    for step in scenario.steps where step.action.isFault && !step.action.worksFromOutside {
      throw LabError(
        .usage,
        """
        \(scenario.path), line \(step.line): '\(step.text)' is not possible on a cluster given \
        by --endpoint: omit --endpoint, or add --load-only to run the load and checks without \
        this fault
        """
      )
    }
  }

  private func makeFolder() throws -> String {
    let parent = System.absolute(options.directory)
    try System.makeDirectory(parent)
    let folder = "\(parent)/failover.\(names.run)"
    try ledger.willMake(.directory(folder))
    try System.makeDirectory(folder)
    return folder
  }

  private func runOwnCluster() async throws -> RunReport {
    let folder = try makeFolder()
    do {
      let lab = try Lab(scenario, options, namespaces: namespaces, ledger: ledger, folder: folder)
      self.lab = lab
      addresses = lab.addresses
      if let certificates = lab.certificates {
        clientOptions = try certificates.clientOptions()
        remark("nodes and clients use TLS")
      }
      try await lab.makeProxies()
      for index in lab.nodes.indices { try lab.start(index) }
      let report = try await load(folder: folder)
      await lab.close()
      self.lab = nil
      releaseFolder(folder)
      return report
    } catch {
      await lab?.close()
      if case let error as LabError = error, error.code == .unavailable, let lab {
        for node in lab.nodes where node.starts > 0 {
          printProgress("\(node.name):\n\(node.lastLogLines)")
        }
      }
      lab = nil
      releaseFolder(folder)
      throw error
    }
  }

  private func releaseFolder(_ folder: String) {
    guard options.keeps else { return ledger.undo(.directory(folder)) }
    printProgress("data and logs are in \(folder)")
    ledger.undone(.directory(folder))
  }

  func mark(_ kind: Mark.Kind, _ text: String) {
    marks.append(Mark(time: System.now - start, kind: kind, text: text))
  }

  func fail(_ text: String) { if !failures.contains(text) { failures.append(text) } }

  func markFaulty(_ indexes: [Int]) {
    for index in indexes
    where !faultyPeriods.contains(where: { $0.nodeIndex == index && $0.to == nil }) {
      faultyPeriods.append(FaultyPeriod(nodeIndex: index, from: System.now, to: nil))
    }
  }

  /// How long after its repair a node may still be recovering.
  private static let recoveryTime = TimeSpan.seconds(5)

  func markRepaired(_ index: Int) {
    for number in faultyPeriods.indices
    where faultyPeriods[number].nodeIndex == index && faultyPeriods[number].to == nil {
      faultyPeriods[number].to = System.now + Run.recoveryTime
    }
  }

  /// Adds a remark that readers need in order to interpret the statistics.
  func remark(_ text: String) { if !remarks.contains(text) { remarks.append(text) } }

  func skip(_ text: String) { if !skipped.contains(text) { skipped.append(text) } }

  // MARK: The run

  /// - Parameter folder: the run's directory for the files of stock clients, or nil if there are
  ///   none.
  private func load(folder: String?) async throws -> RunReport {
    let client = try await LabClient.connect(
      to: addresses, options: clientOptions, on: group.next())
    let result = await outcome { try await self.load(client, folder) }
    // The client may only be released on its event loop, so it is closed there even after an error.
    await client.client.close()
    return try result.get()
  }

  private func outcome(
    _ body: () async throws -> RunReport
  ) async -> Result<RunReport, any Error> {
    do { return .success(try await body()) } catch { return .failure(error) }
  }

  private func load(_ client: LabClient, _ folder: String?) async throws -> RunReport {
    let loop = group.next()
    try await waitUntilWhole(client, within: .seconds(30), atStart: true)
    let setUp = SetUp(client: client, names: names, scenario: scenario)
    if lab == nil {
      ledger.setSignalCleanup { await setUp.remove() }
      let voters = try await client.status().voters
      if addresses.count <= voters / 2 {
        remark(
          """
          the leader cannot be determined: that needs a majority, but --endpoint names only \
          \(addresses.count) of \(voters) nodes
          """)
      }
    }
    defer { ledger.setSignalCleanup(nil) }
    let commands = scenario.workerNodes.isEmpty ? nil : folder.map { CommandLoad(folder: $0) }
    try await commands?.start(client)
    let loads: RunLoad
    let watch: LeaderWatch
    do {
      let firstOffset = try await setUp.make(recorder)
      watch = try await leaderWatch(on: loop)
      self.watch = watch
      do {
        loads = try await RunLoad.start(
          scenario, options, recorder, names, on: loop, addresses: addresses,
          clientOptions: clientOptions, folder: folder, ledger: ledger, firstOffset: firstOffset)
      } catch {
        await watch.close()
        throw error
      }
    } catch {
      if lab == nil { await setUp.remove() }
      throw error
    }
    let watching = Task { await watch.run() }
    let hasRecovered = await runTries(client)
    if hasRecovered { mark(.note, "the load ends") }
    let outcome = await commands?.stop(client)
    var finalState = await loads.stop(
      client, setUp, failed: !hasRecovered, isOwn: lab != nil, holds: lab?.clockJumps.holds ?? [])
    finalState.commands = outcome
    if let failure = finalState.failure {
      fail("cannot read the cluster's final state: \(failure)")
    }
    watching.cancel()
    await watching.value
    await watch.close()
    let changes = await watch.changes
    let report = RunReport.make(self, finalState, changes)
    if finalState.isRead || lab == nil { await setUp.remove() }
    return report
  }

  private func leaderWatch(on loop: any EventLoop) async throws -> LeaderWatch {
    var clients: [LabClient] = []
    var nodeNames: [String] = []
    do {
      for address in addresses {
        let client = try await LabClient.connect(to: [address], options: clientOptions, on: loop)
        clients.append(client)
        if let lab {
          nodeNames.append(lab.nodes[clients.count - 1].name)
        } else {
          nodeNames.append(try await client.status(local: true).node)
        }
      }
    } catch {
      for client in clients { await client.client.close() }
      throw error
    }
    // Frequent polls would take the CPU time that unoptimized workers need to start their commands.
    let interval = TimeSpan.milliseconds(scenario.workerNodes.isEmpty ? 20 : 250)
    return LeaderWatch(clients, names: nodeNames, interval: interval)
  }

  /// Runs the tries, and stops at the first one that fails. The report still contains everything
  /// observed until the failure.
  ///
  /// - Returns: whether the cluster has recovered at the end.
  private func runTries(_ client: LabClient) async -> Bool {
    let count = options.tries ?? scenario.tries
    try? await Task.sleep(for: .microseconds(scenario.warmUp.microseconds))
    for number in 1...max(count, 1) {
      let (hasRecovered, allStepsDone) = await runTry(client, number, of: count)
      guard hasRecovered else { return false }
      guard allStepsDone else { break }
    }
    return true
  }

  /// Runs one try. Returns whether the cluster has recovered, and whether all steps succeeded.
  private func runTry(
    _ client: LabClient, _ number: Int, of count: Int
  ) async -> (hasRecovered: Bool, allStepsDone: Bool) {
    var pass = Try(
      began: System.now, fault: nil, undone: System.now, ended: System.now, expectedLeaderChanges: 0
    )
    victims = []
    let allStepsDone = await runSteps(client, &pass)
    var hasRecovered = false
    do {
      if allStepsDone { try await System.sleep(until: pass.began + scenario.length) }
      checkEndedNodes()
      await checkFaultsTookEffect()
      pass.undone = System.now
      try await undo()
      if let lab {
        for index in lab.members.sorted() where lab.nodes[index].pid == nil { try lab.start(index) }
      }
      try await waitUntilWhole(client, within: scenario.recovery, atStart: false)
      try await waitForWrite(within: scenario.recovery)
      hasRecovered = true
    } catch { fail("at the end of try \(number): \(error)") }
    // The leader is only polled, so wait until the watch sees it. The change then counts in this
    // try.
    if hasRecovered { try? await waitForLeader(within: .seconds(2)) }
    pass.ended = System.now
    for number in faultyPeriods.indices where hasRecovered && faultyPeriods[number].to == nil {
      faultyPeriods[number].to = pass.ended
    }
    tries.append(pass)
    checkEndedNodes()
    let first = pass.fault ?? pass.began
    let gap = recorder.maxGap(from: first, since: pass.began, to: pass.ended)
    printProgress(
      "\(scenario.name) \(number)/\(count): "
        + (gap.map {
          "longest gap \($0.duration.milliseconds) ms, "
            + "\(($0.began - first).milliseconds) ms after the fault"
        } ?? "no writes") + ", \(recorder.acknowledged) acknowledged")
    return (hasRecovered, allStepsDone)
  }

  /// Runs the steps, and returns whether all succeeded. After a step fails the rest are skipped,
  /// since later steps depend on earlier ones.
  private func runSteps(_ client: LabClient, _ pass: inout Try) async -> Bool {
    let before = transfers
    var mayChangeLeader = false
    // When leadership was first transferred to a named node. Such a transfer only prepares the
    // steps after it.
    var placedAt: Monotonic?
    defer {
      pass.expectedLeaderChanges = transfers - before + (mayChangeLeader ? 1 : 0)
      pass.fault = pass.fault ?? placedAt
    }
    for (step, next) in zip(scenario.steps, scenario.steps.dropFirst().map(Optional.init) + [nil]) {
      do {
        try await System.sleep(until: pass.began + step.time)
        guard lab != nil || step.action.worksFromOutside else {
          skip(step.text)
          continue
        }
        checkEndedNodes()
        if step.action.placesLeader {
          placedAt = placedAt ?? System.now
        } else if step.action.isFault, pass.fault == nil {
          pass.fault = System.now
        }
        mayChangeLeader = mayChangeLeader || step.action.mayChangeLeader
        moreCutsFollow = next.map { $0.action.isCut && $0.time == step.time } ?? false
        try await perform(step.action, step.text, client)
        checkEndedNodes()
      } catch {
        fail("\(scenario.path), line \(step.line): '\(step.text)' failed: \(error)")
        return false
      }
    }
    return true
  }

  func undo() async throws {
    await endFlaps()
    if let lab { try await lab.undo() }
    mark(.undone, "all faults undone")
  }

  func endFlaps() async {
    let ending = flaps
    flaps = []
    for flap in ending { flap.cancel() }
    for flap in ending { await flap.value }
  }

  /// Reports nodes that exited on their own. This fails the run unless a fault, such as a failed
  /// disk, explains the exit status.
  func checkEndedNodes() {
    guard let lab else { return }
    for (index, end) in lab.endedNodes() {
      let node = lab.nodes[index]
      mark(.note, "\(node.name) exited on its own with status \(end.status)")
      markFaulty([index])
      if !end.isExcused {
        fail("\(node.name) exited unexpectedly with status \(end.status):\n\(end.lastLogLines)")
      }
    }
  }
}

extension Action {
  /// Whether the action disturbs the cluster. Statistics are measured from the first action that
  /// does.
  var isFault: Bool {
    switch self {
    case .start, .resume, .heal, .freeDisk, .undo, .whole, .led, .add, .failpoint: false
    default: true
    }
  }

  /// Whether the action may change the leader. Transfers are excluded, since they are counted where
  /// they are made. A fault that slows all nodes equally must not change the leader.
  var mayChangeLeader: Bool {
    switch self {
    case .burn, .slowDisk(.all, _, _), .transfer: false
    default: isFault
    }
  }

  var isCut: Bool { if case .cut = self { true } else { false } }

  /// Whether the action moves nodes to another build.
  var upgrades: Bool {
    switch self {
    case .rollingUpgrade: true
    case .random(let mix): mix.kinds.contains(.rollingUpgrade)
    default: false
    }
  }

  var placesLeader: Bool {
    if case .transfer(_?) = self { true } else { false }
  }
}

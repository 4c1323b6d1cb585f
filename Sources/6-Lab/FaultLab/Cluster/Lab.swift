internal import CFaultLab
internal import GRPC
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Synchronization
internal import Units

/// The options of a run besides its scenario.
public struct LabOptions: Sendable {
  /// The directory of `clusterd`. `nextPrograms` is the directory of the build that a rolling
  /// upgrade switches to.
  public var programs = ".build/release"
  public var nextPrograms: String?
  /// Where run directories are created. The measurements are meaningful only if this is on a disk.
  public var directory = ".build-failover"
  public var seed: UInt64 = 1
  public var tries: Int?
  /// The addresses of a cluster that is already running. Faults that need access to its processes
  /// cannot be injected.
  public var endpoints: [String] = []
  /// Whether to keep data and logs after the run.
  public var keeps = false
  /// A Python interpreter with grpcio and the stubs that the stock client needs. Nil if
  /// `tools/failover` did not provide one.
  public var python: String?
  public var pythonPath: String?
  /// With `endpoints`: whether to skip the steps that are impossible from outside, instead of
  /// rejecting the scenario.
  public var isLoadOnly = false
  public var stockClient = "tools/stock-client"
  /// Whether the clusters of a run have certificates. `tools/failover --tls` sets the variable.
  public var usesTLS = System.variable("CARILLON_FAILOVER_TLS") == "yes"

  public init() {}
}

/// The cluster under test: its processes, networks and disks, and the faults in effect. Every fault
/// can be undone, and `undo` removes them all.
///
/// Use it from one task at a time. Its methods block.
final class Lab {
  let scenario: Scenario
  let options: LabOptions
  let namespaces: Namespaces
  let ledger: CleanupLedger
  let folder: String
  private(set) var nodes: [LabNode] = []
  private(set) var network: LabNetwork?
  private(set) var proxies: LabProxies?
  private var proxyThread: MultiThreadedEventLoopGroup?
  /// The indexes of the nodes that are members, meaning that they have not been removed.
  private(set) var members: Set<Int> = []
  /// Nil if the nodes do not use TLS.
  private(set) var certificates: LabCertificates?
  /// The processes of `burn` and `limp`.
  private var faultProcesses: [Int32] = []
  private var isFounded = false
  private var usesFakeClock = false
  private var usesSlowDisk = false
  private var slow: Set<Int> = []
  /// Nodes whose syncs fail until the fault is undone.
  private var failing: Set<Int> = []
  private var clocks: Set<Int> = []
  /// How many times each node's clock has been set. A check of an earlier setting is no longer
  /// valid.
  private(set) var clockSettings: [Int: UInt64] = [:]
  private(set) var clockJumps = ClockJumps()
  private var full: Set<Int> = []
  private var withoutPower: Set<Int> = []
  private let pids: PidTable

  /// The pids of the nodes by index, for use by the proxies.
  final class PidTable: Sendable {
    let pids = Mutex<[Int: Int32]>([:])
  }

  init(
    _ scenario: Scenario, _ options: LabOptions, namespaces: Namespaces, ledger: CleanupLedger,
    folder: String
  ) throws {
    self.scenario = scenario
    self.options = options
    self.namespaces = namespaces
    self.ledger = ledger
    self.folder = folder
    pids = PidTable()
    let actions = scenario.steps.map(\.action)
    usesFakeClock = actions.contains(where: \.needsFakeClock)
    usesSlowDisk = actions.contains(where: \.needsSlowDisk)
    try checkRequirements()
    let base = namespaces.isOwn ? 7_600 : 20_000 + Int(System.processID % 900) * 10
    if scenario.network == .namespaces {
      network = try LabNetwork(nodes: scenario.nodes, folder: folder)
    }
    let binary = Lab.node(in: options.programs)
    for index in 0..<scenario.nodes {
      let name = "n\(index + 1)"
      var listen = Address(host: "127.0.0.1", port: base + 1 + index)
      if network != nil { listen = Address(host: LabNetwork.host(index), port: 7_600) }
      var advertised = listen
      if scenario.network == .proxies { advertised.port += 100 }
      let disk = try LabDisk(scenario.disk, folder: "\(folder)/\(name)")
      nodes.append(
        LabNode(
          name: name, listen: listen, advertised: advertised, disk: disk, binary: binary,
          logPath: "\(folder)/\(name).log"))
      try System.write("", to: diskFaultFile(index))
      try System.write(Lab.rightClock, to: clockFile(index))
    }
    if options.usesTLS { certificates = try LabCertificates(of: nodes, in: folder + "/pki") }
    let disk = scenario.flushInterval.map {
      ", \"disk\": {\"flushMilliseconds\": \($0.milliseconds)}"
    }
    try System.write(
      "{\"log\": {\"level\": \"info\"}, \"drain\": {\"seconds\": 2}\(disk ?? "")}\n",
      to: folder + "/clusterd.json")
  }

  /// Checks that this machine has everything that the scenario needs. The error says how to get
  /// what is missing.
  private func checkRequirements() throws(LabError) {
    if case .shared(let reason) = namespaces {
      let needsNamespaces = scenario.network == .namespaces
      guard !needsNamespaces, scenario.disk == .plain else {
        let line = needsNamespaces ? scenario.networkLine : scenario.diskLine
        let what = needsNamespaces ? "'network namespaces'" : "a separate file system per node"
        throw LabError(
          .noPermission,
          """
          \(scenario.path), line \(line): \(what) requires root (cannot create namespaces: \
          \(reason)): run failover with sudo
          """)
      }
    }
    if scenario.network == .namespaces {
      for program in ["ip", "nft"] where System.find(program) == nil {
        throw LabError(
          .unavailable,
          """
          \(scenario.path), line \(scenario.networkLine): '\(program)' not found: install it \
          with tools/setup --faults
          """)
      }
    }
    if usesFakeClock, Lab.fakeClock == nil {
      let line = scenario.steps.first { $0.action.needsFakeClock }?.line ?? 0
      throw LabError(
        .unavailable,
        """
        \(scenario.path), line \(line): libfaketime not found: install it with tools/setup \
        --faults
        """)
    }
    let library = usesSlowDisk ? [Layout.slowDisk(beside: options.programs)] : []
    for path in [System.absolute(options.programs) + "/clusterd"] + library {
      guard System.exists(path) else {
        throw LabError(.unavailable, "\(path) not found: build it with tools/build, or use --bin")
      }
    }
    if let next = options.nextPrograms, !System.exists(Lab.node(in: next)) {
      throw LabError(.unavailable, "\(Lab.node(in: next)) not found: check --next-bin")
    }
  }

  private static var fakeClock: String? {
    ["x86_64-linux-gnu", "aarch64-linux-gnu"]
      .map { "/usr/lib/\($0)/faketime/libfaketimeMT.so.1" }.first { System.exists($0) }
  }

  /// Starts the proxies, if the scenario uses any. Must be called before any node is started.
  nonisolated(nonsending) func makeProxies() async throws {
    guard scenario.network == .proxies else { return }
    let pids = pids
    // The proxies get their own thread, so that a busy load generator does not look like a slow
    // link.
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    proxyThread = group
    let made = LabProxies(on: group.next(), seed: options.seed) { address in
      guard let port = address.port else { return LabNetwork.clients }
      let running = pids.pids.withLock { $0 }
      let inode = SocketTable.inode(ofLocalPort: port)
      return running.sorted { $0.key < $1.key }.first { SocketTable.holds($0.value, inode) }?.key
        ?? LabNetwork.clients
    }
    for (index, node) in nodes.enumerated() {
      try await made.listen(at: node.advertised, for: index, target: node.listen)
    }
    proxies = made
  }

  private func diskFaultFile(_ index: Int) -> String { "\(folder)/n\(index + 1).disk" }
  private func stopsFile(_ index: Int) -> String { "\(folder)/n\(index + 1).stops" }
  private func clockFile(_ index: Int) -> String { "\(folder)/n\(index + 1).clock" }

  /// The addresses that clients connect to. These are the proxies if there are any, so that client
  /// links can be faulty too.
  var addresses: [Address] { nodes.map(\.advertised) }

  func index(named name: String) -> Int? { nodes.firstIndex { $0.name == name } }

  var running: [Int] { nodes.indices.filter { nodes[$0].pid != nil } }

  // MARK: Processes

  func start(_ index: Int) throws {
    let node = nodes[index]
    guard node.pid == nil else { return }
    if withoutPower.remove(index) != nil { try node.disk.powerOn() }
    var arguments = [
      "--config", folder + "/clusterd.json", "--name", node.name, "--listen",
      node.listen.description, "--data", node.data, "--join",
      nodes.map(\.advertised.description).joined(separator: ","),
    ]
    arguments += scenario.workerNodes.contains(index) ? CommandLoad.flags : ["--workers", "0"]
    if node.advertised != node.listen { arguments += ["--advertise", node.advertised.description] }
    var needsPlaintext = network != nil
    if let certificates {
      arguments += ["--tls-directory", certificates.directory(of: node)]
      needsPlaintext = scenario.loads.contains(where: \.isStock)
    }
    if needsPlaintext { arguments.append("--allow-plaintext") }
    if !isFounded {
      arguments.append("--found")
      isFounded = true
    }
    // The lab issues its own certificates. Earlier releases would reject the flag `--insecure`.
    var environment = ["CARILLON_INSECURE": "true"]
    var preloads: [String] = []
    if usesFakeClock, let library = Lab.fakeClock {
      preloads.append(library)
      environment["FAKETIME_TIMESTAMP_FILE"] = clockFile(index)
      environment["FAKETIME_CACHE_DURATION"] = "1"
      environment["FAKETIME_DONT_FAKE_MONOTONIC"] = "1"
      environment["DONT_FAKE_MONOTONIC"] = "1"
    }
    if usesSlowDisk {
      preloads.append(Layout.slowDisk(beside: options.programs))
      environment["CARILLON_SLOW_DISK"] = diskFaultFile(index)
      environment["CARILLON_SLOW_DISK_DATA"] = node.data
    }
    if !preloads.isEmpty { environment["LD_PRELOAD"] = preloads.joined(separator: ":") }
    // libfaketime changes the environment of the first program that it is loaded into, after which
    // Swift no longer finds that program's arguments. So the first program is `env`, which then
    // executes the node.
    let prefix = usesFakeClock ? ["/usr/bin/env"] : []
    let isBad = failing.contains(index) || full.contains(index)
    try node.start(
      prefix, arguments, environment: environment, network: network?.namespaces[index] ?? -1,
      ledger: namespaces.isOwn ? nil : ledger, excused: isBad ? [LabNode.Status.diskFailed] : [])
    members.insert(index)
    let pid = node.pid
    pids.pids.withLock { $0[index] = pid }
  }

  /// Returns the nodes that have exited on their own since the last call.
  func endedNodes() -> [(nodeIndex: Int, end: LabNode.End)] {
    nodes.indices.flatMap { index in nodes[index].removeEnds().map { (index, $0) } }
  }

  func kill(_ index: Int) {
    // SIGKILL also ends a paused process.
    nodes[index].kill()
  }

  /// Sends SIGTERM. The caller must wait for the process to exit.
  func terminate(_ index: Int) { nodes[index].signal(SIGTERM) }

  func pause(_ index: Int) {
    nodes[index].signal(SIGSTOP)
    nodes[index].isPaused = true
  }

  func resume(_ index: Int) {
    nodes[index].signal(SIGCONT)
    nodes[index].isPaused = false
  }

  /// Switches the node to the other build, starting with its next start. Each further call switches
  /// again.
  func upgrade(_ index: Int) {
    guard let next = options.nextPrograms else { return }
    let (first, second) = (Lab.node(in: options.programs), Lab.node(in: next))
    nodes[index].binary = nodes[index].binary == first ? second : first
  }

  private static func node(in programs: String) -> String {
    System.absolute(programs) + "/clusterd"
  }

  func removeMember(_ index: Int) throws {
    members.remove(index)
    try wipe(index)
  }

  /// Returns an unused index for a node to be added.
  func freeIndex() -> Int? { nodes.indices.first { !members.contains($0) } }

  // MARK: Faults

  func burn(_ count: Int) throws {
    for _ in 0..<count {
      try addFaultProcess(System.spawn(["/bin/sh", "-c", "while :; do :; done"]))
    }
  }

  private func addFaultProcess(_ pid: Int32) throws {
    faultProcesses.append(pid)
    if !namespaces.isOwn, let time = System.startTime(of: pid) {
      try ledger.willMake(.process(pid, started: time))
    }
  }

  func limp(_ index: Int, stopped: TimeSpan, running: TimeSpan) throws {
    guard let thread = nodes[index].loopThread else {
      throw LabError(.unavailable, "\(nodes[index].name) has not started its event loop")
    }
    let record = try System.log(stopsFile(index))
    defer { System.closeDescriptor(record) }
    let pid = carillon_lab_limp(
      thread, UInt32(stopped.microseconds), UInt32(running.microseconds), record)
    guard pid > 0 else { throw LabError(.system, "cannot start a process: \(System.lastError)") }
    try addFaultProcess(pid)
  }

  /// Returns how many times `limp` has stopped the node's event loop so far.
  func loopStops(_ index: Int) -> Int { System.read(stopsFile(index))?.count ?? 0 }

  func setClock(_ index: Int, offset: TimeSpan, permille: Int = 1_000) throws {
    let seconds = offset.microseconds / 1_000_000
    let millis = abs(offset.microseconds / 1_000 % 1_000)
    let sign = offset < .zero ? "-" : "+"
    var text = "\(sign)\(abs(seconds)).\(String(millis + 1_000).dropFirst())s"
    if permille == 1_000 {
      text += " x1"
    } else {
      text = "+0 x\(permille / 1_000).\(String(permille % 1_000 + 1_000).dropFirst())"
    }
    try System.write(text, to: clockFile(index))
    clocks.insert(index)
    recordClock(index, offset: offset)
  }

  private func recordClock(_ index: Int, offset: TimeSpan) {
    clockSettings[index, default: 0] += 1
    clockJumps.set(index, offset: offset, nodeCount: nodes.count, at: System.wallClock)
  }

  /// The setting for a correct clock. It includes the rate, because libfaketime otherwise keeps the
  /// previous rate.
  private static let rightClock = "+0 x1"

  func slowDisk(_ index: Int, _ duration: TimeSpan, upTo maximum: TimeSpan? = nil) throws {
    try System.write(
      "delay \(duration.microseconds) \((maximum ?? duration).microseconds)",
      to: diskFaultFile(index))
    slow.insert(index)
  }

  func hangDisk(_ index: Int, _ calls: Action.HungCalls) throws {
    try System.write("hang \(calls.rawValue)", to: diskFaultFile(index))
    slow.insert(index)
  }

  func failDisk(_ index: Int, once: Bool) throws {
    try System.write(once ? "error once" : "error", to: diskFaultFile(index))
    slow.insert(index)
    if !once { failing.insert(index) }
  }

  /// Returns how many of the node's disk calls were delayed, hung or failed so far.
  func faultyDiskCalls(_ index: Int) -> Int {
    System.text(diskFaultFile(index) + ".struck", limit: 64 << 20)?.utf8.count ?? 0
  }

  func clearDiskFault(_ index: Int) throws {
    try System.write("", to: diskFaultFile(index))
    slow.remove(index)
    failing.remove(index)
  }

  func fillDisk(_ index: Int) throws {
    full.insert(index)
    try nodes[index].disk.fill()
  }

  func freeDisk(_ index: Int) throws {
    try nodes[index].disk.free()
    full.remove(index)
  }

  /// Cuts the power of these nodes at once: first every disk fails, then the processes are killed.
  func cutPower(_ indexes: [Int]) throws {
    for index in indexes where !withoutPower.contains(index) {
      try nodes[index].disk.powerOff()
      withoutPower.insert(index)
    }
    LabNode.kill(indexes.map { nodes[$0] })
  }

  /// Damages a file of the node. The node is killed first, so that the file does not change
  /// meanwhile.
  func corrupt(
    _ index: Int, _ kind: Action.FileClass, _ damage: Action.Damage, draw: (Int) -> Int
  ) throws -> String {
    try killAndPowerOn(index)
    let node = nodes[index]
    guard let what = try node.disk.corrupt(kind, damage, in: node.data, draw: draw) else {
      throw LabError(
        .data,
        "\(node.name) has no \(kind.rawValue) file yet that '\(damage.rawValue)' would change"
      )
    }
    return what
  }

  func wipe(_ index: Int) throws {
    try killAndPowerOn(index)
    try nodes[index].disk.empty()
    nodes[index].markUndamaged()
  }

  /// Kills the node and remounts its disk if the power was cut, since nothing on the disk can be
  /// changed until then.
  private func killAndPowerOn(_ index: Int) throws {
    kill(index)
    if withoutPower.remove(index) != nil { try nodes[index].disk.powerOn() }
  }

  // MARK: Undoing

  /// Heals links, corrects clocks, restores the speed and free space of disks, and resumes paused
  /// nodes. The caller must restart processes that have exited.
  nonisolated(nonsending) func undo() async throws {
    try undoLocalFaults()
    if let proxies { try await proxies.heal() }
  }

  private func undoLocalFaults() throws {
    for index in nodes.indices where nodes[index].isPaused { resume(index) }
    if let network, !network.isHealthy { try network.heal() }
    for index in slow.sorted() { try System.write("", to: diskFaultFile(index)) }
    slow = []
    failing = []
    for index in clocks.sorted() {
      try System.write(Lab.rightClock, to: clockFile(index))
      recordClock(index, offset: .zero)
    }
    clocks = []
    for index in full.sorted() { try freeDisk(index) }
    for pid in faultProcesses {
      System.signal(pid, SIGKILL)
      while System.reap(pid) == nil { System.pause(.milliseconds(1)) }
    }
    faultProcesses = []
  }

  /// Ends all processes and removes proxies, networks and mounts.
  nonisolated(nonsending) func close() async {
    try? await undo()
    // A worker removes its control groups only if it stops in an orderly way.
    for index in scenario.workerNodes { terminate(index) }
    let last = System.now + .seconds(10)
    for node in scenario.workerNodes.map({ nodes[$0] }) {
      while node.pid != nil, node.reap() == nil, System.now < last {
        System.pause(.milliseconds(5))
      }
    }
    for index in nodes.indices { kill(index) }
    await proxies?.close()
    try? await proxyThread?.shutdownGracefully()
    network?.remove()
    for node in nodes { node.disk.unmount() }
  }
}

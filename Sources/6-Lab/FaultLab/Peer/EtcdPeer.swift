internal import Client
internal import GRPC
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Units

/// Measures how long Debian's etcd acknowledges no writes, under the same load, client and faults
/// as the Carillon cluster.
actor EtcdPeer {
  enum Tuning: String, Sendable, CaseIterable {
    /// 100 ms heartbeat, 1,000 ms election.
    case standard = "default"
    /// The smallest values that etcd accepts: 10 ms heartbeat, 100 ms election.
    case fast = "tuned"

    var flags: [String] {
      self == .standard ? [] : ["--heartbeat-interval", "10", "--election-timeout", "100"]
    }
  }

  private let plan: EtcdPlan
  private let tries: Int
  private let folder: String
  private let namespaces: Namespaces
  private let ledger: CleanupLedger
  private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
  private let addresses: [Address]
  private var pids: [Int32?] = [nil, nil, nil]
  private var network: LabNetwork?
  /// The links and the strace processes of the current try's faults.
  private var faultyLinks: [LabNetwork.Link] = []
  private var tracers: [(pid: Int32, log: String)] = []
  private let printProgress: @Sendable (String) -> Void

  init(
    _ plan: EtcdPlan, options: LabOptions, namespaces: Namespaces, ledger: CleanupLedger,
    printProgress: @escaping @Sendable (String) -> Void
  ) {
    self.plan = plan
    tries = options.tries ?? plan.scenario.tries
    self.namespaces = namespaces
    self.ledger = ledger
    self.printProgress = printProgress
    // Runs in namespaces of their own all have the process id 1.
    folder = "\(System.absolute(options.directory))/failover.etcd-\(UInt32.random(in: 0 ... .max))"
    let base = namespaces.isOwn ? 7_900 : 29_000 + Int(System.processID % 400) * 6
    addresses = (0..<3).map {
      Address(
        host: plan.scenario.network == .namespaces ? LabNetwork.host($0) : "127.0.0.1",
        port: base + $0)
    }
  }

  /// Runs the measurement and returns its statistics. The checkers are not run, because they test
  /// Carillon's guarantees and not etcd's.
  func run() async throws -> Statistics {
    guard System.find("etcd") != nil else {
      throw LabError(.unavailable, "etcd not found: install it with tools/setup --bench")
    }
    try ledger.willMake(.directory(folder))
    try System.makeDirectory(folder)
    defer {
      for tracer in tracers { end(tracer.pid) }
      for pid in pids { if let pid { end(pid) } }
      network?.remove()
      System.remove(folder)
      ledger.undone(.directory(folder))
    }
    if plan.scenario.network == .namespaces {
      guard namespaces.isOwn else {
        throw LabError(.noPermission, "\(plan.title) needs namespaces: run failover with sudo")
      }
      network = try LabNetwork(nodes: 3, folder: folder)
    }
    for index in 0..<3 { try start(index) }
    let recorder = Recorder(start: System.now)
    let loop = group.next()
    _ = try await leader(within: .seconds(30))
    let addresses = addresses
    var loads: [NIOLoopBound<EtcdLoad>] = []
    for case .enqueue(let rate, let bytes, _) in plan.scenario.loads {
      let load = try await loop.submit {
        let load = EtcdLoad(
          Turn(eventLoop: loop), addresses: addresses, rate: rate, bytes: bytes, recorder: recorder)
        load.loop.run()
        return NIOLoopBound(load, eventLoop: loop)
      }.get()
      loads.append(load)
    }
    let passes = await Task { try await runTries(recorder) }.result
    // The loads must be closed on their event loop even after an error.
    for load in loads {
      await withCheckedContinuation { continuation in
        loop.execute { load.value.stop { continuation.resume() } }
      }
    }
    var finalState = RunLoad.FinalState()
    finalState.samples = recorder.samples
    return RunReport.measure(try passes.get(), finalState, [])
  }

  private func runTries(_ recorder: Recorder) async throws -> [Run.Try] {
    try await Task.sleep(for: .seconds(2))
    var passes: [Run.Try] = []
    for number in 1...max(tries, 1) {
      var index = try await leader(within: .seconds(30))
      let began = System.now
      for (time, fault) in plan.steps {
        try await System.sleep(until: began + time)
        if time > .zero, fault != .startKilled {
          // If an earlier fault has left etcd without a leader, the fault hits the last one.
          index = (try? await leader(within: .seconds(1))) ?? index
        }
        try inject(fault, leader: index)
      }
      try await System.sleep(until: began + plan.scenario.length)
      try undo()
      _ = try await leader(within: .seconds(30))
      let first = began + (plan.steps.first?.time ?? .zero)
      let pass = Run.Try(began: began, fault: first, undone: System.now, ended: System.now)
      passes.append(pass)
      let gap = recorder.maxGap(from: first, since: began, to: pass.ended)?.duration ?? .zero
      printProgress("\(plan.title) \(number)/\(tries): longest gap \(gap.milliseconds) ms")
    }
    return passes
  }

  private func inject(_ fault: EtcdPlan.Fault, leader: Int) throws {
    switch fault {
    case .killLeader:
      if let pid = pids[leader] { end(pid) }
      pids[leader] = nil
    case .startKilled: for index in 0..<3 where pids[index] == nil { try start(index) }
    case .mtu(let bytes):
      faultyLinks = (0..<3).filter { $0 != leader }.map { LabNetwork.Link(from: leader, to: $0) }
      try network?.dropPackets(above: bytes, faultyLinks)
    case .slowDisks(let delay): for index in 0..<3 { try delaySyncs(index, by: delay) }
    case .hangStateWrites:
      try delaySyncs(leader, by: plan.scenario.length * 2, of: "member/snap/db")
    }
  }

  /// Delays syncs with strace, because Go makes system calls without the C library, which bypasses a
  /// preloaded library.
  private func delaySyncs(_ index: Int, by delay: TimeSpan, of file: String? = nil) throws {
    guard let pid = pids[index] else { return }
    guard let strace = System.find("strace") else {
      throw LabError(.unavailable, "strace not found: install it with tools/setup --bench")
    }
    let path = "\(folder)/strace-\(tracers.count).log"
    try System.write("", to: path)
    let log = try System.log(path)
    defer { System.closeDescriptor(log) }
    var words = [
      strace, "-f", "-p", "\(pid)", "-e", "signal=none", "-e", "trace=fsync,fdatasync", "-e",
      "inject=fsync,fdatasync:delay_enter=\(delay.microseconds)",
    ]
    if let file { words += ["-P", "\(folder)/e\(index + 1)/\(file)"] }
    tracers.append((try System.spawn(words, output: log), path))
  }

  /// Undoes all faults, and throws if one of them had no effect.
  private func undo() throws {
    while let tracer = tracers.popLast() {
      end(tracer.pid)
      let text = System.text(tracer.log) ?? ""
      guard text.contains("sync(") else {
        throw LabError(.system, "\(plan.title): strace delayed no sync: \(text.suffix(400))")
      }
    }
    try network?.heal()
    if !faultyLinks.isEmpty, try network?.dropped(faultyLinks) == 0 {
      throw LabError(.system, "\(plan.title): 'mtu' had no effect, because it affected no packets")
    }
    for index in 0..<3 where pids[index] == nil { try start(index) }
  }

  private func start(_ index: Int) throws {
    guard let etcd = System.find("etcd") else { return }
    let peers = addresses.map { "http://\($0.host):\($0.port + 3)" }
    let members = peers.enumerated().map { "e\($0.offset + 1)=\($0.element)" }
    let client = "http://\(addresses[index])"
    let log = try System.log("\(folder)/e\(index + 1).log")
    defer { System.closeDescriptor(log) }
    // The quota is raised because etcd keeps every version until it is compacted.
    let pid = try System.spawn(
      [
        etcd, "--name", "e\(index + 1)", "--data-dir", "\(folder)/e\(index + 1)",
        "--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls",
        peers[index], "--initial-advertise-peer-urls", peers[index], "--initial-cluster",
        members.joined(separator: ","), "--initial-cluster-state", "new",
        "--quota-backend-bytes", String(8 << 30),
      ] + plan.tuning.flags, output: log, network: network?.namespaces[index] ?? -1)
    pids[index] = pid
    if !namespaces.isOwn, let time = System.startTime(of: pid) {
      try ledger.willMake(.process(pid, started: time))
    }
  }

  private func end(_ pid: Int32) {
    System.signal(pid, SIGKILL)
    while System.reap(pid) == nil { System.pause(.milliseconds(1)) }
  }

  private func leader(within limit: TimeSpan) async throws -> Int {
    let last = System.now + limit
    while System.now < last {
      for (index, address) in addresses.enumerated() where pids[index] != nil {
        let client = try await Client.connect(to: [address], on: group.next())
        var options = CallOptions()
        options.isRead = true
        options.timeout = .milliseconds(500)
        let answer = try? await client.unary(Etcd.status, [], options)
        await client.close()
        if let answer, Etcd.isLeader(answer.message) == true { return index }
      }
      try await Task.sleep(for: .milliseconds(20))
    }
    throw LabError(.unavailable, "etcd elected no leader within \(limit)")
  }
}

/// Sends puts in an open loop. Repeating a put of the same value is harmless, so the client treats
/// it like a keyed write: it retries on other nodes and hedges.
private final class EtcdLoad {
  let channel: ClusterChannel
  let loop: OpenLoop
  private var open = 0
  private var onIdle: (() -> Void)?
  private let box = Box()

  private final class Box {
    weak var load: EtcdLoad?
  }

  init(_ turn: Turn, addresses: [Address], rate: Int, bytes: Int, recorder: Recorder) {
    channel = ClusterChannel(turn: turn, addresses: addresses, options: ClientOptions(), seed: 1)
    let box = box
    loop = OpenLoop(turn, rate: rate) { due in
      guard let load = box.load else { return }
      let marker = recorder.marker()
      var options = CallOptions()
      options.isRead = true
      let request = Etcd.putRequest(
        key: Bytes("lab/\(marker)".utf8), value: Marker.bytes(marker, paddedTo: bytes))
      load.open += 1
      load.channel.unary(Etcd.put, request, options) { result in
        var sample = Recorder.Sample(due: due, ended: turn.now, isAcknowledged: true, isWrite: true)
        if case .failure(let error) = result {
          sample.isAcknowledged = false
          sample.error = "\(error)"
        }
        recorder.add(sample)
        load.open -= 1
        if load.open == 0 { load.onIdle?() }
      }
    }
    box.load = self
  }

  func stop(_ completion: @escaping () -> Void) {
    loop.stop()
    let end = {
      self.channel.close()
      self.onIdle = nil
      completion()
    }
    if open == 0 { end() } else { onIdle = end }
  }
}

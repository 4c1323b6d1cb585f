internal import Client
internal import GRPC
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Units

/// Measures how long Debian's etcd acknowledges no writes, under the same load, client and kill -9
/// as the Carillon cluster.
public actor EtcdPeer {
  public enum Tuning: String, Sendable, CaseIterable {
    /// 100 ms heartbeat, 1,000 ms election.
    case standard = "default"
    /// The smallest values that etcd accepts: 10 ms heartbeat, 100 ms election.
    case fast = "tuned"

    var flags: [String] {
      self == .standard ? [] : ["--heartbeat-interval", "10", "--election-timeout", "100"]
    }
  }

  private let tuning: Tuning
  private let rate: Int
  private let tries: Int
  private let folder: String
  private let namespaces: Namespaces
  private let ledger: CleanupLedger
  private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
  private let addresses: [Address]
  private var pids: [Int32?] = [nil, nil, nil]
  private let printProgress: @Sendable (String) -> Void

  public init(
    _ tuning: Tuning, rate: Int, tries: Int, options: LabOptions, namespaces: Namespaces,
    ledger: CleanupLedger,
    printProgress: @escaping @Sendable (String) -> Void
  ) {
    self.tuning = tuning
    self.rate = rate
    self.tries = tries
    self.namespaces = namespaces
    self.ledger = ledger
    self.printProgress = printProgress
    folder =
      "\(System.absolute(options.directory))/failover.etcd-\(tuning.rawValue)-\(System.processID)"
    let base = namespaces.isOwn ? 7_900 : 29_000 + Int(System.processID % 400) * 6
    addresses = (0..<3).map { Address(host: "127.0.0.1", port: base + $0) }
  }

  /// Runs the measurement and returns its statistics. The checkers are not run, because they test
  /// Carillon's guarantees and not etcd's.
  public func run() async throws -> Statistics {
    guard System.find("etcd") != nil else {
      throw LabError(.unavailable, "etcd not found: install it with tools/setup --bench")
    }
    try ledger.willMake(.directory(folder))
    try System.makeDirectory(folder)
    defer {
      for pid in pids { if let pid { end(pid) } }
      System.remove(folder)
      ledger.undone(.directory(folder))
    }
    for index in 0..<3 { try start(index) }
    let recorder = Recorder(start: System.now)
    let loop = group.next()
    _ = try await leader(within: .seconds(30))
    let (addresses, rate) = (addresses, rate)
    let load = try await loop.submit {
      let load = EtcdLoad(
        Turn(eventLoop: loop), addresses: addresses, rate: rate, recorder: recorder)
      load.loop.run()
      return NIOLoopBound(load, eventLoop: loop)
    }.get()
    try await Task.sleep(for: .seconds(2))
    var passes: [Run.Try] = []
    for number in 1...max(tries, 1) {
      let index = try await leader(within: .seconds(30))
      let began = System.now
      if let pid = pids[index] { end(pid) }
      pids[index] = nil
      try await Task.sleep(for: .milliseconds(1_200))
      try start(index)
      try await Task.sleep(for: .milliseconds(800))
      _ = try await leader(within: .seconds(30))
      let pass = Run.Try(began: began, fault: began, undone: System.now, ended: System.now)
      passes.append(pass)
      let gap =
        recorder.maxGap(from: began, since: began, to: pass.ended)?.duration ?? .zero
      printProgress(
        "etcd \(tuning.rawValue) \(number)/\(tries): longest gap \(gap.milliseconds) ms")
    }
    await withCheckedContinuation { continuation in
      loop.execute { load.value.stop { continuation.resume() } }
    }
    var finalState = RunLoad.FinalState()
    finalState.samples = recorder.samples
    return RunReport.measure(passes, finalState, [])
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
      ] + tuning.flags, output: log)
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
    var count = 0
  }

  init(_ turn: Turn, addresses: [Address], rate: Int, recorder: Recorder) {
    channel = ClusterChannel(turn: turn, addresses: addresses, options: ClientOptions(), seed: 1)
    let box = box
    loop = OpenLoop(turn, rate: rate) { due in
      guard let load = box.load else { return }
      box.count += 1
      var options = CallOptions()
      options.isRead = true
      let request = Etcd.putRequest(
        key: Bytes("lab/\(box.count)".utf8), value: Bytes("{\"m\":\(box.count)}".utf8))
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

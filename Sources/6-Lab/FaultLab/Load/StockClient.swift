internal import Checkers
internal import GRPC
internal import Glibc
internal import Units

extension Scenario.Load {
  /// Whether this load runs the stock client, which writes files.
  var isStock: Bool { if case .stock = self { true } else { false } }
}

/// Runs unmodified Python gRPC as a client: a process that enqueues in an open loop, with the
/// published service config and idempotency keys. It records each call with the same clock as the
/// harness.
final class StockClient: Sendable {
  /// Returns the client's first marker, which is far from the markers of the harness's own clients
  /// and of other stock clients.
  private static func firstMarker(of number: Int) -> UInt64 { UInt64(number + 1) << 40 }

  private let pid: Int32
  private let job: String
  private let output: String
  private let log: String
  private let process: UInt32
  private let ledger: CleanupLedger
  private let item: CleanupLedger.Item?

  /// Checks that everything the stock client needs is installed, before a cluster is started.
  static func check(_ scenario: Scenario, _ options: LabOptions) throws(LabError) {
    guard scenario.loads.contains(where: \.isStock) else { return }
    func missing(_ what: String) -> LabError {
      LabError(
        .unavailable,
        """
        \(scenario.path), line \(scenario.stockLine): 'load stock' needs stock Python gRPC: \
        \(what)
        """
      )
    }
    guard let python = options.python else {
      throw missing("install it with tools/setup --tests, and run tools/failover")
    }
    let program = python.contains("/") ? System.absolute(python) : python
    guard System.find(program) != nil else { throw missing("program \(python) not found") }
    guard System.exists(System.absolute(options.stockClient)) else {
      throw missing("\(options.stockClient) not found")
    }
  }

  init(
    _ options: LabOptions, _ addresses: [Address], _ names: LabNames, in folder: String,
    rate: Int, process: UInt32, number: Int, ledger: CleanupLedger
  ) throws {
    self.ledger = ledger
    guard let python = options.python else {
      throw LabError(
        .unavailable,
        """
        'load stock' needs stock Python gRPC: install it with tools/setup --tests, and run \
        tools/failover
        """)
    }
    self.process = process
    job = names.job
    output = "\(folder)/\(process).stock"
    log = output + ".log"
    let descriptor = try System.log(log)
    defer { System.closeDescriptor(descriptor) }
    pid = try System.spawn(
      [
        python, System.absolute(options.stockClient), "--endpoints",
        addresses.map(\.description).joined(separator: ","), "--job", names.job, "--rate",
        String(rate), "--first-marker", String(StockClient.firstMarker(of: number)), "--output",
        output,
      ], environment: ["PYTHONPATH": options.pythonPath ?? ""], output: descriptor)
    item = System.startTime(of: pid).map { [pid] in .process(pid, started: $0) }
    if let item { try ledger.willMake(item) }
  }

  /// Waits until the client starts making calls, which is when it creates its file.
  func waitUntilStarted() async throws {
    let last = System.now + .seconds(30)
    while !System.exists(output) {
      guard System.now < last, System.startTime(of: pid) != nil else {
        throw LabError(
          .unavailable,
          "the stock client did not start: \((System.text(log) ?? "").suffix(300))")
      }
      try await Task.sleep(for: .milliseconds(10))
    }
  }

  /// Stops the client and returns what it recorded.
  func stop() async -> ([Recorder.Call], [Recorder.Sample], complaint: String?) {
    System.signal(pid, SIGTERM)
    let last = System.now + .seconds(20)
    var status: Int32?
    while status == nil {
      if System.now > last { System.signal(pid, SIGKILL) }
      status = System.reap(pid)
      if status == nil { try? await Task.sleep(for: .milliseconds(10)) }
    }
    if let item { ledger.undone(item) }
    defer {
      unsafe unlink(output)
      unsafe unlink(log)
    }
    var calls: [Recorder.Call] = []
    var samples: [Recorder.Sample] = []
    for line in (System.text(output, limit: 256 << 20) ?? "").split(separator: "\n") {
      guard let (call, sample) = read(line) else { continue }
      calls.append(call)
      samples.append(sample)
    }
    if status == 0, calls.isEmpty { return ([], [], "the stock client made no calls") }
    guard status == 0 else {
      return (
        calls, samples,
        """
        the stock client exited with status \(status ?? -1): \
        \((System.text(log) ?? "").suffix(300))
        """
      )
    }
    return (calls, samples, nil)
  }

  /// Parses a line of the form `marker key due began ended ok|no index execution|error…`, with
  /// times in nanoseconds.
  private func read(_ line: Substring) -> (Recorder.Call, Recorder.Sample)? {
    let words = line.split(separator: " ", maxSplits: 7)
    guard words.count == 8, let marker = UInt64(words[0]), let due = UInt64(words[2]),
      let began = UInt64(words[3]), let ended = UInt64(words[4]), let index = UInt64(words[6])
    else { return nil }
    let id = words[5] == "ok" ? RecordID(text: String(words[7])) : nil
    let call = Recorder.Call(
      process: process, key: String(words[1]),
      operation: .enqueue(marker: marker, job: job, dedup: ""),
      began: Monotonic(nanoseconds: began), ended: Monotonic(nanoseconds: ended),
      outcome: id.map { .acknowledged(.execution($0, isNew: true)) } ?? .unknown,
      // grpcio does not report how many times it sent the call, so assume more than once.
      index: LogIndex(index), tries: 2)
    let sample = Recorder.Sample(
      due: Monotonic(nanoseconds: due), ended: Monotonic(nanoseconds: ended),
      isAcknowledged: id != nil, isWrite: true, isStock: true,
      error: id == nil ? "stock: \(words[7])" : nil)
    return (call, sample)
  }
}

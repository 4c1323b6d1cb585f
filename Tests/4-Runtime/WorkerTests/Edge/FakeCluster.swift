import Archives
import Client
import Foundation
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import TestKit
import Units

@testable import Worker

/// The cluster's side of the `Work` stream, played by the test on a real server. It welcomes the
/// worker, hands out the leases that the test gives it, confirms beats and answers each change with
/// success, once.
///
/// A real worker with its supervisor and handlers runs on the same event loop.
final class FakeCluster: Sendable {
  static let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
  static let pool = NIOThreadPool.singleton

  let loop: any EventLoop
  let state: NIOLoopBoundBox<State?>
  let directory: String

  final class State {
    var server: Server?
    var channel: ClusterChannel?
    var worker: WorkerLoop?
    var call: ServerCall?
    var hellos: [Hello] = []
    var completed: [Complete] = []
    var failed: [Fail] = []
    var lines: [LogLine] = []
    var progress: [ProgressReport] = []
    var ttl = TimeSpan.zero
    var beats = 0
    /// The `problem` of each beat.
    var problems: [String] = []
    var problem: String { problems.last ?? "" }
    var startLimits = StartWatch.Limits()
    var supervisors = 1
    var leases: [Lease] = []
    var credit: UInt32 = 0
    var grants: UInt64 = 0
    var answered: UInt64 = 0
    var bundles: [String: Bytes] = [:]
    var downloads = 0
    /// Nil while the cluster has no leader.
    var secrets: [String: Bytes]?
    var secretRequests = 0
    var bundleLimits = BundleLedger.Limits()
    var isFinished = false
    var address = Address(host: "127.0.0.1", port: 0)
    var handlers = ""
    var hidden: [String] = []
    /// The numbers of the grants that were sent.
    var sentGrants: [UInt64] = []

    func send(_ message: WorkResponse.Message) {
      call?.send(WorkResponse(message: message).encoded())
    }

    func sendLeases() {
      while credit > 0, !leases.isEmpty {
        credit -= 1
        let lease = leases.removeFirst()
        sentGrants.append(lease.grant)
        send(.lease(lease))
      }
    }

    func serve(_ call: ServerCall) {
      self.call = call
      credit = 0
      call.onMessage { [weak self] bytes in
        guard let request = try? WorkRequest(decoding: bytes) else {
          return call.fail(Status(.internal))
        }
        self?.received(request, call)
      }
      call.onHalfClose { call.finish() }
    }

    func received(_ request: WorkRequest, _ call: ServerCall) {
      guard call == self.call else { return }
      switch request.message {
      case .hello(let hello):
        hellos.append(hello)
        send(.welcome(Welcome(session: "S1", ttl: ttl, stillHeld: hello.held)))
      case .credit(let more):
        // Grants that the worker has not received yet are still on their way.
        let inFlight = UInt32(sentGrants.count { $0 > request.lastGrant })
        credit = more.count - min(more.count, inFlight)
        sendLeases()
      case .beat(let beat):
        problems.append(beat.problem)
        beats += 1
        send(
          .beat(
            WorkResponse.Beat(confirmedSequence: request.sequence, machineVersion: 12)))
      case .complete(let complete): if answer(request) { completed.append(complete) }
      case .fail(let fail): if answer(request) { failed.append(fail) }
      case .progress(let report): if answer(request) { progress.append(report) }
      case .log(let chunk):
        if answer(request), let part = try? LogLines(decoding: chunk.data) { lines += part.lines }
      default: break
      }
    }

    /// Whether the change is new. Repeated ones are answered as well.
    func answer(_ request: WorkRequest) -> Bool {
      let isNew = request.sequence > answered
      answered = max(answered, request.sequence)
      send(
        .results(WorkResponse.Results(results: [WorkResponse.Result(sequence: request.sequence)])))
      return isNew
    }

    func resolveSecrets(_ request: Bytes, _ call: ServerCall) {
      secretRequests += 1
      guard let secrets else { return call.fail(Status(.unavailable, "there is no leader")) }
      var response = ResolveSecretsResponse()
      for name in (try? ResolveSecretsRequest(decoding: request))?.names ?? [] {
        guard let value = secrets[name] else { return call.fail(Status(.notFound, "it is absent")) }
        response.values.append(.init(name: name, value: value))
      }
      call.send(response.encoded())
      call.finish()
    }

    func download(_ request: Bytes, _ call: ServerCall) {
      downloads += 1
      guard let wanted = try? DownloadBundleRequest(decoding: request),
        let bytes = bundles[wanted.hash]
      else { return call.fail(Status(.notFound, "there is no such bundle")) }
      for offset in stride(from: 0, to: bytes.count, by: 50_000) {
        call.send(
          DownloadBundleResponse(
            size: UInt64(bytes.count), offset: UInt64(offset),
            data: Bytes(bytes[offset..<min(bytes.count, offset + 50_000)])
          ).encoded())
      }
      call.finish()
    }
  }

  init(loop: any EventLoop, directory: String) {
    self.loop = loop
    self.directory = directory
    state = .makeEmptyBox(valueType: State.self, eventLoop: loop)
  }

  /// Runs `body` with a connected worker. `scripts` are its handlers that belong to no module, and
  /// `hidden` the names of directories that they must not see. `folder` is appended to the path of
  /// the test's directory.
  ///
  /// The `ttl` is long because beats wait for the worker's loop, and the supervisor kills all
  /// handlers if a confirmation is late by two thirds of it.
  static func run(
    _ scripts: [String: String] = [:], hiding hidden: [String] = [],
    in folder: String = "", bundleLimits: BundleLedger.Limits = BundleLedger.Limits(),
    ttl: TimeSpan = .seconds(60),
    startLimits: StartWatch.Limits = .init(trial: .hours(1), stall: .hours(1)),
    supervisors: Int = 1,
    prepare: (String) throws -> Void = { _ in }, _ body: (FakeCluster) async throws -> Void
  ) async throws {
    let temporary = try TemporaryDirectory()
    let directory = temporary.path + folder
    let handlers = directory + "/handlers"
    try FileManager.default.createDirectory(atPath: handlers, withIntermediateDirectories: true)
    defer {
      // Unpacked bundles are read-only, and could not be removed.
      _ = try? Foundation.Process.run(
        URL(fileURLWithPath: "/bin/sh"), arguments: ["-c", "chmod -R u+w \(temporary.path)"]
      ).waitUntilExit()
    }
    for (name, script) in scripts {
      try Data("#!/bin/sh\n\(script)\n".utf8).write(to: URL(fileURLWithPath: "\(handlers)/\(name)"))
      try FileManager.default.setAttributes(
        [.posixPermissions: 0o755], ofItemAtPath: "\(handlers)/\(name)")
    }
    try prepare(directory)
    let cluster = FakeCluster(loop: group.next(), directory: directory)
    try await cluster.open(
      handlers, hidden.map { "\(directory)/\($0)" }, bundleLimits, startLimits, ttl, supervisors)
    do {
      try await body(cluster)
    } catch {
      try await cluster.close()
      throw error
    }
    try await cluster.close()
  }

  private func open(
    _ handlers: String, _ hidden: [String], _ bundleLimits: BundleLedger.Limits,
    _ startLimits: StartWatch.Limits, _ ttl: TimeSpan, _ supervisors: Int
  ) async throws {
    let address = try await loop.flatSubmit {
      let state = State()
      (state.ttl, state.supervisors) = (ttl, supervisors)
      state.startLimits = startLimits
      var router = Router()
      router.stream("/carillon.v1.WorkerService/Work") { [weak state] in state?.serve($0) }
      router.serverStream("/carillon.v1.ModuleService/DownloadBundle") { [weak state] in
        state?.download($0, $1)
      }
      router.serverStream("/carillon.v1.ModuleService/GetBundle") { [weak state] request, call in
        guard let hash = try? GetBundleRequest(decoding: request).hash, state?.bundles[hash] != nil
        else { return call.fail(Status(.notFound, "there is no such bundle")) }
        call.send(Messages.Bundle(hash: hash).encoded())
        call.finish()
      }
      router.serverStream(Methods.SecretService.resolveSecrets.path) { [weak state] in
        state?.resolveSecrets($0, $1)
      }
      let server = Server(turn: Turn(eventLoop: self.loop), router: router)
      state.server = server
      self.state.value = state
      return server.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    try await on { state in
      state.address = address
      state.handlers = handlers
      state.hidden = hidden
      state.bundleLimits = bundleLimits
    }
    try await startWorker()
  }

  /// Starts another worker in the same directory, as after a kill.
  func restartWorker() async throws {
    try await on { state in
      state.worker?.close()
      state.channel?.close()
      // The next worker counts from the beginning.
      state.answered = 0
      state.sentGrants = []
      state.call = nil
      state.credit = 0
    }
    try await startWorker()
  }

  private func startWorker() async throws {
    try await on { [loop, directory] state in
      let (address, handlers) = (state.address, state.handlers)
      var options = WorkerOptions(name: "w1", directory: directory + "/worker")
      options.handlers = handlers
      options.hidden = state.hidden
      options.bundleLimits = state.bundleLimits
      options.startLimits = state.startLimits
      (options.cores, options.capacity) = (2 * state.supervisors, 4 * state.supervisors)
      // A script with this name replaces the supervisor's program.
      let script = directory + "/handlers/supervisor"
      options.supervisor =
        FileManager.default.fileExists(atPath: script) ? script : Products.sandboxHost
      let channel = ClusterChannel(
        turn: Turn(eventLoop: loop), addresses: [address], options: ClientOptions(), seed: 1)
      let worker = try WorkerLoop(
        options: options, channel: channel, eventLoop: loop, pool: FakeCluster.pool,
        unpacker: BundleReader.unpack, logger: .silent
      )
      worker.onFinish = { [weak state] in state?.isFinished = true }
      state.channel = channel
      state.worker = worker
      try worker.start()
    }
  }

  private func close() async throws {
    try await loop.flatSubmit {
      self.state.value?.worker?.close()
      self.state.value?.channel?.close()
      return self.state.value?.server?.close() ?? self.loop.makeSucceededVoidFuture()
    }.get()
    try await loop.submit { self.state.value = nil }.get()
  }

  struct Closed: Error {}

  @discardableResult
  func on<Result: Sendable>(
    _ body: @escaping @Sendable (State) throws -> Result
  ) async throws -> Result {
    try await loop.submit {
      guard let state = self.state.value else { throw Closed() }
      return try body(state)
    }.get()
  }

  /// Hands out a lease as soon as there is credit. Returns its token.
  @discardableResult
  func lease(_ handler: String, _ change: @escaping @Sendable (inout Lease) -> Void = { _ in })
    async throws -> UInt64
  {
    try await on { state in
      state.grants += 1
      var lease = Lease(
        execution: "E\(state.grants)", token: 1_000 + state.grants, grant: 1_000 + state.grants)
      lease.handler = handler
      lease.attempt = 1
      lease.timeout = .seconds(300)
      change(&lease)
      state.leases.append(lease)
      state.sendLeases()
      return lease.token
    }
  }

  /// Waits until `find` finds something, at most a minute.
  func await<Value: Sendable>(_ find: @escaping @Sendable (State) -> Value?) async throws -> Value {
    for _ in 0..<6_000 {
      if let value = try await on(find) { return value }
      try await Task.sleep(for: .milliseconds(10))
    }
    throw TimedOut()
  }

  struct TimedOut: Error {}

  struct AttemptFailed: Error { let report: Fail }

  func completion(_ token: UInt64) async throws -> Complete {
    try await self.await { state -> Result<Complete, AttemptFailed>? in
      if let report = state.failed.first(where: { $0.token == token }) {
        return .failure(AttemptFailed(report: report))
      }
      return state.completed.first { $0.token == token }.map { .success($0) }
    }.get()
  }

  func failure(_ token: UInt64) async throws -> Fail {
    try await self.await { $0.failed.first { $0.token == token } }
  }
}

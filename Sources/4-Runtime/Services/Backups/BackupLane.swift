internal import Curl
internal import GRPC
internal import Logging
internal import Messages
internal import Node
internal import Storage
internal import Units

/// Takes backups for one place, one at a time. The node's disk and the destination each have a lane, so
/// that a destination that hangs does not stop the local backups.
final class BackupLane {
  typealias Outcome = Result<CreateBackupResponse, BackupProblem>

  private let node: Node
  private let tasks: BackgroundTasks<Result<(names: [String], sharesDisk: Bool), BackupProblem>>
  private var waiting: [() -> Void] = []
  private var busySince: Monotonic?
  private var lastCheck = Instant.epoch
  private var names: [String] = []
  private var problem: String?
  /// Whether the place is on the disk of this node's data.
  private(set) var sharesDisk = false

  init(_ node: Node) { (self.node, tasks) = (node, BackgroundTasks(node)) }

  private var shelf: BackupShelf {
    BackupShelf(cluster: node.status().cluster.description, at: node.wallClock)
  }

  /// Forgets what this lane knows, because its place has changed.
  func reset() { (lastCheck, names, problem, sharesDisk) = (.epoch, [], nil, false) }

  /// Looks at the place every hour, or sooner after a failure, and takes a backup if the newest is a
  /// day old.
  func check(_ place: () throws -> any BackupPlace, then stored: @escaping () -> Void = {}) {
    let (now, pause) = (node.wallClock, TimeSpan.minutes(problem == nil ? 60 : 10))
    guard busySince == nil, now >= lastCheck + pause || now < lastCheck else { return }
    lastCheck = now
    let opened = Result(catching: place).mapError {
      BackupProblem(($0 as? Failure)?.message ?? "\($0)")
    }
    guard let place = opened.value else { return note(opened) }
    enqueue { [self] finish in
      run({ _ in }, at: place) { [self] listed in
        guard listed.value != nil, shelf.isDue(names) else {
          note(listed)
          return finish()
        }
        write(to: place, isBeforeUpgrade: false) { [self] outcome in
          note(outcome)
          if outcome.value != nil { stored() }
          finish()
        }
      }
    }
  }

  func take(
    for place: any BackupPlace, isBeforeUpgrade: Bool = false, isTest: Bool = false,
    then done: @escaping (Outcome) -> Void
  ) {
    guard waiting.count < 4 else {
      return done(.failure(BackupProblem("other backups are still waiting")))
    }
    enqueue { [self] finish in
      let end = { [self] (outcome: Outcome) in
        if !isTest { note(outcome) }
        done(outcome)
        finish()
      }
      run({ _ in }, at: place) { [self] listed in
        if case .failure(let problem) = listed { return end(.failure(problem)) }
        write(to: place, isBeforeUpgrade: isBeforeUpgrade, then: end)
      }
    }
  }

  /// Deletes all backups but the newest, because the node needs their space.
  func shrink(_ directory: BackupDirectory) {
    guard busySince == nil, shelf.sorted(names).count > 1 else { return }
    enqueue { [self] finish in
      names = []
      run({ try directory.prune(on: $0, budget: 0) }, at: directory) { _ in finish() }
    }
  }

  func finding(about location: String, remedy: String) -> Finding {
    let isStuck = busySince.map { node.turn.now - $0 > .hours(12) } == true
    guard let problem = isStuck ? "it has been running for more than 12 hours" : problem else {
      return .good(
        shelf.sorted(names).first.map { "the newest backup is \(location)/\($0)" }
          ?? "the next check for \(location) is due within minutes")
    }
    let text = "the last backup has failed: \(problem)"
    return shelf.hasBackup(among: names, within: BackupShelf.maxAge)
      ? .warning(text, remedy) : .bad(text, remedy)
  }

  private func note<Value>(_ result: Result<Value, BackupProblem>) {
    guard case .failure(let failure) = result else {
      problem = nil
      return
    }
    problem = failure.description
    node.logger.warning("a backup has failed", metadata: ["why": "\(failure)"])
  }

  private func write(
    to place: any BackupPlace, isBeforeUpgrade: Bool, then done: @escaping (Outcome) -> Void
  ) {
    node.beginBackup { [self] result in
      switch result {
      case .failure(let failure): done(.failure(BackupProblem(failure.message)))
      case .success(let backup):
        node.beginReading(backup)
        let (contents, size) = (backup.contents, backup.size)
        let name = shelf.name(isBeforeUpgrade: isBeforeUpgrade, besides: names)
        run({ try place.store(contents, size: size, as: name, on: $0) }, at: place) {
          [self] listed in
          node.endReading(backup, isComplete: true)
          let location = place.location + (place.location.hasSuffix("/") ? "" : "/") + name
          if listed.value != nil {
            node.logger.notice(
              "stored a backup", metadata: ["at": "\(location)", "size": "\(ByteCount(size))"])
          }
          done(
            listed.map { _ in
              CreateBackupResponse(location: location, node: node.options.name, size: size)
            })
        }
      }
    }
  }

  private func enqueue(_ job: @escaping (_ finish: @escaping () -> Void) -> Void) {
    guard busySince == nil else { return waiting.append { [self] in enqueue(job) } }
    busySince = node.turn.now
    job { [self] in
      busySince = nil
      if !waiting.isEmpty { waiting.removeFirst()() }
    }
  }

  /// Does some work on a thread of its own, and then reads which backups the place has.
  private func run(
    _ work: @escaping @Sendable (BackupShelf) throws -> Void, at place: any BackupPlace,
    then done: @escaping (Result<Void, BackupProblem>) -> Void
  ) {
    tasks.start { [shelf] in
      await withCheckedContinuation { caller in
        let isStarted = TransferThread.start {
          do {
            try work(shelf)
            caller.resume(returning: .success((try place.names(on: shelf), place.sharesDisk)))
          } catch {
            caller.resume(
              returning: .failure(
                BackupProblem((error as? BucketClient.Problem)?.message ?? "\(error)")))
          }
        }
        if !isStarted { caller.resume(returning: .failure(BackupProblem("cannot start a thread"))) }
      }
    } then: { [self] result in
      done(result.map { (names, sharesDisk) = $0 })
    }
  }
}

extension Result {
  fileprivate var value: Success? { try? get() }
}

public import Cron
import GRPC
public import Messages
import NIOCore
import NIOPosix
import Replica
public import StateMachine
public import Units

/// Updates the time zone data. The leader proposes it together with the due times that it changes.
extension Node {
  /// The effect of an update, planned or done.
  public struct ZoneUpdate {
    public var bundle: ZoneBundle
    /// For each schedule that changes: its pending due time and the new one.
    public var moves: [(schedule: ScheduleState, next: Instant)]
  }

  /// As the leader: checks a bundle and, unless `validateOnly`, proposes it. If `bytes` is empty,
  /// the bundle is read from this system. An older release than the one in force is refused unless
  /// `forced`.
  public func updateZones(
    _ bytes: Bytes, forced: Bool, validateOnly: Bool, for call: NodeCall,
    completion: @escaping (Result<ZoneUpdate, Failure>, LogPosition) -> Void
  ) {
    let directory = options.zoneDirectory
    let known = zones
    // Every zone is read once, which takes too long for the loop.
    pool.runIfActive(eventLoop: turn.eventLoop) {
      Result<ZoneBundle, Failure> { () throws(Failure) in try Node.bundle(bytes, directory, known) }
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil else { return }
      guard case .success(let read) = result else {
        return completion(.failure(.shuttingDown), appliedPosition)
      }
      switch read {
      case .failure(let failure): completion(.failure(failure), appliedPosition)
      case .success(let bundle):
        propose(bundle, forced, validateOnly, call, completion)
      }
    }
  }

  /// The new bundle, with every zone name of the present one: a schedule whose zone is gone would
  /// stop.
  private static func bundle(
    _ bytes: Bytes, _ directory: String, _ known: ZoneBundle?
  ) throws(Failure) -> ZoneBundle {
    var read: ZoneBundle?
    if bytes.isEmpty {
      switch ZoneFiles.bundle(directory) {
      case .success(let found): read = found
      case .failure(let why):
        throw Failure(.failedPrecondition, .fieldInvalid, why.description)
      }
    }
    do throws(ZoneError) {
      let update: ZoneBundle
      if let read { update = read } else { update = try ZoneBundle(decoding: bytes) }
      guard let known else { return update }
      return try update.keepingNames(of: known)
    } catch {
      throw Failure.field("bundle", .fieldInvalid, error.message)
    }
  }

  private func propose(
    _ bundle: ZoneBundle, _ forced: Bool, _ validateOnly: Bool, _ call: NodeCall,
    _ completion: @escaping (Result<ZoneUpdate, Failure>, LogPosition) -> Void
  ) {
    guard let replicaBox else { return completion(.failure(.notJoined), appliedPosition) }
    if let known = zones, bundle.release < known.release, !forced {
      return completion(
        .failure(
          Failure(
            .failedPrecondition, .fieldInvalid,
            "the zone data in force is \(known.release), and \(bundle.release) is older: force it "
              + "where that is what you want")), appliedPosition)
    }
    if replicaBox.read({ $0.machine.zones.hash }) == bundle.hash {
      return completion(.success(ZoneUpdate(bundle: bundle, moves: [])), appliedPosition)
    }
    let encoded = bundle.encoded
    let moves = replicaBox.read { $0.moves(to: encoded) } ?? []
    let update = ZoneUpdate(
      bundle: bundle,
      moves: moves.compactMap { move in
        replicaBox.read { $0.machine.schedule(move.schedule) }.map { ($0, move.next) }
      })
    if validateOnly { return completion(.success(update), appliedPosition) }
    let command = ZonesCommand(
      bundle: encoded, replaces: replicaBox.read { $0.machine.zones.hash },
      moves: Array(moves.prefix(100_000)))
    let header = header(.setZones, for: call)
    submit(Command(header, body: command.encoded()), for: call) { answer in
      switch answer.result {
      case .success: completion(.success(update), answer.position)
      case .failure(let failure): completion(.failure(failure), answer.position)
      }
    }
  }
}

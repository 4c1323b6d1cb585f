public import Cron
import GRPC
public import Messages
import NIOCore
import NIOPosix
import Replica
public import StateMachine
public import Units

/// Updates the time zone data. The leader proposes the new data together with the scheduled times
/// that it changes.
extension Node {
  /// The effect of an update, planned or done.
  public struct ZoneUpdate {
    public var bundle: ZoneBundle
    /// Each affected schedule, with its pending scheduled time and the new one.
    public var moves: [(schedule: ScheduleState, next: Instant)]
  }

  /// Validates a bundle and, unless `validateOnly` is set, proposes it. Call this on the leader. If
  /// `bytes` is empty, the bundle is read from this host. A release older than the current one is
  /// rejected unless `forced` is set.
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

  /// Returns the new bundle, extended by any zone names that only the current one has. Otherwise, a
  /// schedule whose zone was removed would stop.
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
            """
            time zone data \(bundle.release) is older than the current release \
            \(known.release): use --force to downgrade anyway
            """)), appliedPosition)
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

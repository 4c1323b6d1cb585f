import Messages
import Raft
import Testing
import Units

@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// A cluster of one node in virtual time, with a job `work`. It acts only on inputs and on the alarms
/// that it asks for. Its store writes at once, and answers reads only if it is told to.
final class SoloLeader {
  private(set) var replica: Replica
  private(set) var now = Monotonic.zero + .seconds(100)
  /// The number of changes in each write to the store.
  private(set) var writes: [Int] = []
  private(set) var answers: [CallID: (answer: CallAnswer, at: Monotonic)] = [:]
  /// The commands of each entry that was written to the log.
  private(set) var entries: [CommandBatchReader] = []
  /// Called after each turn.
  var onTurn: (() -> Void)?
  /// The time that passes before a turn that yielded is continued.
  var yieldTime = TimeSpan.zero
  /// The offset of the system clock.
  var skew = TimeSpan.zero

  private let sync: TimeSpan
  private var alarm = Monotonic.distantFuture
  private var syncs: [(at: Monotonic, mark: PersistMark)] = []
  private var effects = ReplicaEffects()
  private var lastCall: UInt64 = 0
  private var store: SimulatedStore?

  init(
    sync: TimeSpan = .milliseconds(1), version: UInt32 = StateMachine.newestVersion,
    limits: ReplicaLimits = ReplicaLimits(), answersReads: Bool = false
  ) {
    if answersReads { store = SimulatedStore() }
    self.sync = sync
    var machine = StateMachine()
    machine.knownVersion = version
    replica = Replica(
      identity: ReplicaIdentity(node: NodeID(1), incarnation: Incarnation(1)), limits: limits,
      restored: .founding(Member(id: NodeID(1), incarnation: Incarnation(1))), machine: machine,
      seed: 1)
    turn()
    wait(.seconds(2))
    send(ClientCommands.createJob("work"))
    wait(.seconds(2))
  }

  /// An input that shares a turn with the next ones.
  func step(_ input: ReplicaInput) {
    replica.step(input, now: now, clock: NodeClock.start + (now - .zero) + skew, into: &effects)
  }

  func turn(_ inputs: ReplicaInput...) {
    for input in inputs + [.endOfTurn] { step(input) }
    onTurn?()
    let list = effects.list
    effects.removeAll()
    var yields = false
    for effect in list {
      switch effect {
      case .alarm(let time): alarm = time
      case .answer(let call, let answer): answers[call] = (answer, now)
      case .persist(let persist, let payloads):
        entries += payloads.compactMap { CommandBatchReader($0) }
        syncs.append((now + sync, persist.mark))
      case .write(let number, let changes):
        writes.append(changes.count)
        store?.write(changes.sorted(), [])
        turn(.written(number))
      case .read(let id, let reads):
        if let results = store.map({ reads.map($0.read) }) { turn(.storeRead(id, results)) }
      case .evaluate(let id, let query, let found, _): turn(.evaluated(id, query.resume(found)))
      case .yield: yields = true
      default: break
      }
    }
    guard yields else { return }
    now = now + yieldTime
    turn(.resume)
  }

  func wait(_ duration: TimeSpan) {
    let end = now + duration
    while true {
      let next = min(alarm, syncs.first?.at ?? .distantFuture)
      guard next <= end else { break }
      now = max(now, next)
      if next == syncs.first?.at {
        turn(.persisted(syncs.removeFirst().mark))
      } else {
        alarm = .distantFuture
        turn(.timer)
      }
    }
    now = end
  }

  /// How long it takes until `isDone`, to a tenth of a millisecond; nil beyond five seconds.
  func time(until isDone: () -> Bool) -> TimeSpan? {
    let began = now
    while !isDone() {
      guard now - began < .seconds(5) else { return nil }
      wait(.microseconds(100))
    }
    return now - began
  }

  func newCall() -> CallID {
    lastCall += 1
    return CallID(lastCall)
  }

  @discardableResult
  func send(_ command: Command) -> CallID {
    let call = newCall()
    turn(.command(call, command))
    return call
  }

  /// Sends the command, and waits for its success.
  @discardableResult
  func call(_ command: Command) throws -> (answer: Bytes, took: TimeSpan) {
    let call = send(command)
    let took = time { answers[call] != nil }
    var bytes: Bytes?
    if case .success(let answer, _, _)? = answers[call]?.answer { bytes = answer }
    return (try #require(bytes), try #require(took))
  }

  func create(_ job: Job) throws {
    try call(Command(CommandHeader(.createJob), body: CreateJobRequest(job: job).encoded()))
  }

  static func enqueue(_ job: String = "work") -> Command {
    Command(CommandHeader(.enqueue), body: EnqueueRequest(job: job).encoded())
  }

  static func batch(_ count: Int, of job: String = "work") throws -> Command {
    var items = try EnqueueItemsCommand.Writer(requests: count, size: 0)
    for _ in 0..<count { try items.add(EnqueueRequest(job: job)) }
    return Command(CommandHeader(.enqueueItems), body: items.finished())
  }

  /// Opens and attaches a session without credit.
  func worker(queue: String = "default", handler: String = "run", isPoll: Bool = false) throws
    -> RecordID
  {
    var hello = Hello(name: "w\(lastCall)", version: "1")
    (hello.capacity, hello.queues, hello.handlers) = (10_000, [queue], [HandlerName(name: handler)])
    let open = Command(
      CommandHeader(.openSession), body: OpenSessionRequest(hello: hello).encoded())
    let session = try #require(ClientCommands.session(of: try call(open).answer))
    turn(.attach(session: session, lastGrant: 0, held: [], isPoll: isPoll))
    return session
  }

  func credit(_ session: RecordID, _ count: Int) {
    turn(.credit(session: session, count: count, lastGrant: 0))
  }

  func leases(of session: RecordID) -> Int { replica.machine.leases(of: session).count }

  /// The records of a kind in the applied state.
  func count(_ kind: Keys.Kind) -> Int {
    let store = store ?? SimulatedStore()
    return replica.records(Keys.all(kind), reading: store.read).count
  }

  var running: Int { Int(replica.machine.counts.running) }

  /// The number of grants in each entry that has some.
  var grants: [Int] {
    entries.flatMap { entry -> [Int] in
      var (entry, counts) = (entry, [Int]())
      while let item = entry.next() {
        guard item.kind == CommandKind.grant.rawValue else { continue }
        counts.append(GrantCommand(item.body)?.pairs.count ?? 0)
      }
      return counts
    }
  }
}

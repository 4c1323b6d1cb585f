internal import Glibc
internal import HTTP2
public import NIOCore
public import Units

/// Batches the work of one event loop. In each turn of the loop all received data is handled first,
/// then `onReadBurst` runs once, then every connection with pending output makes one write.
///
/// Each loop has one, shared by its server and its client connections and confined to that loop.
///
/// The first read of a turn submits the end of the turn as a task. The loop runs this task after it
/// has handled all sockets that one wake-up reported (NIO's `SelectableEventLoop.run`).
public final class Turn {
  public let eventLoop: any EventLoop

  /// Called at most once per turn, after all ready sockets have been read and their messages
  /// delivered, and before anything is written. Complete a batch here.
  public var onReadBurst: (() -> Void)?

  /// The start of the current turn; outdated between turns.
  private var current = Monotonic.zero
  /// When the current turn began. Unlike `current`, it does not change if the turn's end is
  /// delayed.
  private var began = Monotonic.zero
  private var pollGuard = PollGuard()
  private let polls: PollCounter?
  /// Whether the task that ends the current turn has been submitted.
  private var isUnderWay = false
  private var hasRead = false
  /// The work for the end of the turn; the second array only keeps its memory from turn to turn.
  private var endings: [() -> Void] = []
  private var runningEndings: [() -> Void] = []
  private var listeners: [(TimeSpan) -> Void] = []
  /// Connections to flush; the second array only keeps its memory from turn to turn.
  private var waiting: [Connection] = []
  private var flushing: [Connection] = []

  private var wheel: DeadlineWheel
  /// When the loop next wakes up for `wheel`, or nil if no wake-up is scheduled.
  private var wakeUp: Monotonic?
  private var wakeUpTask: Scheduled<Void>?

  private var tickers: [WeakTicker] = []
  private var isTicking = false

  /// Timers refer weakly to this object instead of the turn, which keeps retains of the turn fast.
  private final class Handle {
    unowned let turn: Turn
    init(_ turn: Turn) { self.turn = turn }
  }
  private lazy var handle = Handle(self)

  /// - Parameter polls: the metrics delegate of the loop's group. Without it, work from other
  ///   threads may keep the loop from polling its sockets.
  public init(eventLoop: any EventLoop, polls: PollCounter? = nil) {
    eventLoop.assertInEventLoop()
    self.eventLoop = eventLoop
    self.polls = polls
    self.wheel = DeadlineWheel(now: Turn.readClock())
  }

  /// CLOCK_BOOTTIME, read once per turn; between turns it is read now.
  public var now: Monotonic { isUnderWay ? current : Turn.readClock() }

  /// Calls `body` at the end of this turn, before the writes. For work that accumulates outside of
  /// reads, such as proposals made by timers.
  public func atEnd(_ body: @escaping () -> Void) {
    endings.append(body)
    begin()
  }

  /// Delays the end of the next turn until the loop has polled its sockets. Call it between the
  /// steps of long work.
  public func requirePoll() { pollGuard.requiresPoll = true }

  /// Calls `body` after each turn, with how long it took, from its first input to its last write.
  public func onEnd(_ body: @escaping (TimeSpan) -> Void) { listeners.append(body) }

  private static func readClock() -> Monotonic {
    var time = timespec()
    // Fails only for unknown clocks and bad addresses.
    unsafe clock_gettime(CLOCK_BOOTTIME, &time)
    return Monotonic(
      nanoseconds: UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec))
  }

  // MARK: For connections

  /// Called when a connection is about to be read. Returns the time of this turn.
  func beganReading() -> Monotonic {
    begin()
    hasRead = true
    return current
  }

  /// Flushes `connection` at the end of this turn.
  func flushAtEnd(_ connection: Connection) {
    if connection.awaitsFlush { return }
    connection.awaitsFlush = true
    waiting.append(connection)
    begin()
  }

  private func begin() {
    if isUnderWay { return }
    isUnderWay = true
    current = Turn.readClock()
    began = current
    eventLoop.assumeIsolated().execute { [self] in end() }
  }

  private func end() {
    if let delay = pollGuard.delay(polls: polls?.value, began: current, now: Turn.readClock) {
      eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay.microseconds)) { [self] in
        current = Turn.readClock()
        end()
      }
      return
    }
    if hasRead {
      hasRead = false
      onReadBurst?()
    }
    if !endings.isEmpty {
      swap(&endings, &runningEndings)
      for body in runningEndings { body() }
      runningEndings.removeAll(keepingCapacity: true)
    }
    isUnderWay = false
    // A flush may begin the next turn.
    let began = began
    swap(&waiting, &flushing)
    for connection in flushing {
      connection.now = current
      connection.flush()
    }
    flushing.removeAll(keepingCapacity: true)
    if !listeners.isEmpty {
      let elapsed = Turn.readClock() - began
      for body in listeners { body(elapsed) }
    }
    // Work added by endings and flushes runs in the next turn.
    if !endings.isEmpty || !waiting.isEmpty { begin() }
  }

  // MARK: Deadlines

  /// `stream.deadlinePassed` will be called at `deadline`, up to 2 ms late.
  func watch(_ stream: CallStream, _ deadline: Monotonic) {
    let due = wheel.insert(stream, deadline, now: now)
    if let wakeUp, wakeUp <= due { return }
    wake(at: due)
  }

  /// Stops watching `stream`; does nothing if it is not watched.
  func unwatch(_ stream: CallStream) { wheel.remove(stream) }

  private func wake(at due: Monotonic) {
    wakeUpTask?.cancel()
    wakeUp = due
    let delay = max(0, (due - now).microseconds + 1)
    wakeUpTask = eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay)) {
      [weak handle] in
      handle?.turn.woken()
    }
  }

  private func woken() {
    wakeUp = nil
    wakeUpTask = nil
    for stream in wheel.advance(to: now) { stream.deadlinePassed() }
    if wakeUp == nil, let next = wheel.nextWakeUp { wake(at: next) }
  }

  // MARK: Ticks

  /// Periodic work of a server or client connection, done as long as the owner holds this object.
  /// `Turn` refers weakly to this object and not to its owner, since every retain of an object that
  /// was ever referenced weakly takes the slow path.
  public final class Ticker {
    fileprivate let body: (Monotonic) -> Void
    fileprivate init(_ body: @escaping (Monotonic) -> Void) { self.body = body }
  }

  private struct WeakTicker {
    weak var ticker: Ticker?
  }

  private static let tickInterval = TimeAmount.milliseconds(100)

  /// Calls `body` ten times a second for as long as the result is retained. `body` must not retain
  /// it.
  public func tick(_ body: @escaping (Monotonic) -> Void) -> Ticker {
    let ticker = Ticker(body)
    tickers.append(WeakTicker(ticker: ticker))
    if !isTicking { scheduleTick() }
    return ticker
  }

  private func scheduleTick() {
    isTicking = true
    eventLoop.assumeIsolated().scheduleTask(in: Turn.tickInterval) { [weak handle] in
      handle?.turn.ticked()
    }
  }

  private func ticked() {
    isTicking = false
    let now = now
    tickers.removeAll { $0.ticker == nil }
    for ticker in tickers { ticker.ticker?.body(now) }
    // A ticker that was added meanwhile has already scheduled the next tick.
    if !tickers.isEmpty, !isTicking { scheduleTick() }
  }
}

import NIOCore
import Units

/// The replica's only timer. Moving it to a later time does not reschedule it: the running timer
/// checks `due` when it fires. It also fires in between, so that its lateness shows a blocked loop.
struct Alarm {
  /// When the replica wants its next `timer` input.
  private(set) var due = Monotonic.distantFuture
  private var scheduled: Scheduled<Void>?
  private var firesAt = Monotonic.distantFuture
  /// The number of the running timer. NIO runs a task that is due in its present round even if it is
  /// cancelled meanwhile.
  private var number: UInt64 = 0

  /// Must run on the loop. Calls `fire` at `time` or a little later, and at the latest after
  /// `interval`, with a number for `fired`.
  mutating func set(
    _ time: Monotonic, now: Monotonic, interval: TimeSpan, loop: any EventLoop,
    fire: @escaping (UInt64) -> Void
  ) {
    due = time
    let time = min(time, now + interval)
    guard time < firesAt else { return }
    forget()
    firesAt = time
    let wait = time > now ? Int64(clamping: time.nanoseconds - now.nanoseconds) : 0
    scheduled = loop.assumeIsolated().scheduleTask(in: .nanoseconds(wait)) { [number] in
      fire(number)
    }
  }

  /// Returns when the timer should have fired, and the caller sets the alarm again. Nil if that timer
  /// was replaced or cancelled.
  mutating func fired(_ number: UInt64) -> Monotonic? {
    guard number == self.number else { return nil }
    scheduled = nil
    defer { forget() }
    return firesAt
  }

  mutating func cancel() {
    forget()
    due = .distantFuture
  }

  private mutating func forget() {
    scheduled?.cancel()
    scheduled = nil
    firesAt = .distantFuture
    number += 1
  }
}

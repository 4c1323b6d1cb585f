import NIOCore
import Units

/// The replica's only timer. Moving it to a later time does not reschedule it, because the running
/// timer checks `due` when it fires. It also fires at regular intervals, so that a late timer
/// reveals a blocked event loop.
struct Alarm {
  /// When the replica wants its next `timer` input.
  private(set) var due = Monotonic.distantFuture
  private var scheduled: Scheduled<Void>?
  /// When the running timer should fire.
  private(set) var firesAt = Monotonic.distantFuture
  /// Identifies the running timer. NIO runs a task that is due in its current round even if the
  /// task has been cancelled in the meantime.
  private var number: UInt64 = 0

  /// Calls `fire` at `time` or shortly after, and at the latest after `interval`. `fire` receives a
  /// number to pass to `fired`. Must be called on the event loop.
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

  /// Returns the time at which the timer should have fired, or nil if that timer was replaced or
  /// cancelled. The caller must set the alarm again.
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

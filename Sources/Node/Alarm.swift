import NIOCore
import Units

/// The replica's only timer. Moving it to a later time does not reschedule it: the running timer
/// checks `due` when it fires. It also fires in between, so that its lateness shows a blocked loop.
struct Alarm {
  /// When the replica wants its next `timer` input.
  private(set) var due = Monotonic.distantFuture
  private var scheduled: Scheduled<Void>?
  /// When the running timer should fire.
  private(set) var firesAt = Monotonic.distantFuture

  /// Must run on the loop. Calls `fire` at `time` or a little later, and at the latest after
  /// `interval`.
  mutating func set(
    _ time: Monotonic, now: Monotonic, interval: Timeout, loop: any EventLoop,
    fire: @escaping () -> Void
  ) {
    due = time
    let time = min(time, now + interval)
    guard time < firesAt else { return }
    scheduled?.cancel()
    firesAt = time
    let wait = time > now ? Int64(clamping: time.nanoseconds - now.nanoseconds) : 0
    scheduled = loop.assumeIsolated().scheduleTask(in: .nanoseconds(wait), fire)
  }

  /// Called when the timer fired. Returns whether the alarm is due; if not, the caller sets it
  /// again.
  mutating func fired(now: Monotonic) -> Bool {
    scheduled = nil
    firesAt = .distantFuture
    return now >= due
  }

  mutating func cancel() {
    scheduled?.cancel()
    scheduled = nil
    firesAt = .distantFuture
    due = .distantFuture
  }
}

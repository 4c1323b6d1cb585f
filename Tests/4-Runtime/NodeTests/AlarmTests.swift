import NIOCore
import NIOEmbedded
import Testing
import Units

@testable import Node

struct AlarmTests {
  /// An alarm that sets itself again whenever it fires, as a node's does.
  private final class Ringing {
    let loop = EmbeddedEventLoop()
    var alarm = Alarm()
    var now = Monotonic.zero
    var planned: [Monotonic] = []

    func set(_ time: Monotonic) {
      alarm.set(time, now: now, interval: .milliseconds(50), loop: loop) { [unowned self] in
        fire($0)
      }
    }

    func fire(_ number: UInt64) {
      guard let time = alarm.fired(number) else { return }
      planned.append(time)
      set(.distantFuture)
    }

    func advance(milliseconds: Int) {
      for _ in 0..<milliseconds {
        now = now + .milliseconds(1)
        loop.advanceTime(by: .milliseconds(1))
      }
    }
  }

  @Test func firesOnceInAnIntervalUntilItIsCancelled() {
    let ringing = Ringing()
    ringing.set(.zero + .milliseconds(20))
    ringing.advance(milliseconds: 130)
    ringing.alarm.cancel()
    ringing.advance(milliseconds: 500)
    #expect(ringing.planned == [20, 70, 120].map { .zero + .milliseconds($0) })
  }

  /// Each such timer would start a chain of wake-ups that never ends.
  @Test func timerThatRunsAfterItWasReplacedDoesNothing() {
    let ringing = Ringing()
    ringing.set(.zero + .milliseconds(20))
    ringing.set(.zero + .milliseconds(10))
    // The first timer has the number 1.
    ringing.fire(1)
    ringing.advance(milliseconds: 100)
    ringing.alarm.cancel()
    #expect(ringing.planned == [10, 60].map { .zero + .milliseconds($0) })
  }
}

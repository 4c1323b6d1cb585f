import CLinux
import Logging
import NIOCore
import NIOPosix
import Units

/// The event loop's handle on its node's `PulseSender`, which runs on another thread. That thread
/// nearly always sleeps, so it gets a core promptly even on an overloaded machine.
final class PulseThread {
  /// The thread lives as long as the process.
  private static let group = {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    group.next().execute { unsafe carillon_name_thread("pulse") }
    return group
  }()

  let activity: LoopActivity
  private let sender: NIOLoopBoundBox<PulseSender?>
  private let loop = PulseThread.group.next()
  private var hangCheck: RepeatedTask?

  /// Must be called on the node's event loop.
  init(interval: TimeSpan) {
    activity = LoopActivity()
    sender = .makeEmptyBox(eventLoop: loop)
    loop.execute { [loop, sender, activity] in
      sender.value = PulseSender(on: loop, watching: activity, interval: interval)
    }
  }

  deinit {
    stopLoggingHangs()
    // The sender's connections must be released on their own thread.
    loop.execute { [sender] in
      sender.value?.disconnectAll()
      sender.value = nil
    }
  }

  /// Logs each hang of the node's event loop once, which the loop cannot do itself.
  func logHangs(to logger: Logger) {
    let period = TimeSpan.seconds(5)
    let delay = TimeAmount.microseconds(period.microseconds)
    hangCheck = loop.scheduleRepeatedTask(initialDelay: delay, delay: delay) { [activity] _ in
      let progressAt = activity.progressAt
      let age = Clock.monotonic - progressAt
      guard age >= period, age < period * 2 else { return }
      logger.warning(
        "no progress: the event loop is not responding",
        metadata: [
          "ms": "\(age.milliseconds)",
          "what": "check the host for swapping and CPU starvation, or restart the node",
        ])
    }
  }

  func stopLoggingHangs() { hangCheck?.cancel() }

  /// Runs `body` on the pulse thread, in the order of the calls.
  func run(_ body: @escaping @Sendable (PulseSender) -> Void) {
    loop.execute { [sender] in
      if let sender = sender.value { body(sender) }
    }
  }
}

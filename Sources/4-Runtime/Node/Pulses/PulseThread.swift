import CLinux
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

  /// Must be called on the node's event loop.
  init(interval: TimeSpan) {
    activity = LoopActivity()
    sender = .makeEmptyBox(eventLoop: loop)
    loop.execute { [loop, sender, activity] in
      sender.value = PulseSender(on: loop, watching: activity, interval: interval)
    }
  }

  deinit {
    // The sender's connections must be released on their own thread.
    loop.execute { [sender] in
      sender.value?.disconnectAll()
      sender.value = nil
    }
  }

  /// Runs `body` on the pulse thread, in the order of the calls.
  func run(_ body: @escaping @Sendable (PulseSender) -> Void) {
    loop.execute { [sender] in
      if let sender = sender.value { body(sender) }
    }
  }
}

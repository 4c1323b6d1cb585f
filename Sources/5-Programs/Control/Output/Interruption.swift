internal import Glibc
internal import Synchronization

/// Tells the user what continues in the cluster when SIGINT or SIGTERM ends the program.
package enum Interruption {
  /// The address of a C string, or 0 for none. It is never freed, because a signal handler may be
  /// reading it.
  private static let message = Atomic<Int>(0)

  /// Makes the signals print `text` and then terminate the program in the default way, so that a
  /// shell loop ends too.
  static func explain(_ text: String) {
    let line = (Terminal.isErrorTerminal ? "\r\u{1B}[K" : "") + LogText.printableLines(text) + "\n"
    let copy = unsafe Int(bitPattern: strdup(line))
    guard message.exchange(copy, ordering: .sequentiallyConsistent) == 0 else { return }
    for number in [SIGINT, SIGTERM] {
      let before = signal(number) { number in
        // Use only async-signal-safe calls here (signal-safety(7)).
        let address = Interruption.message.load(ordering: .sequentiallyConsistent)
        if let text = unsafe UnsafePointer<CChar>(bitPattern: address) {
          _ = unsafe write(2, text, strlen(text))
        }
        signal(number, SIG_DFL)
        raise(number)
      }
      // A shell starts background commands with SIGINT ignored, so keep ignoring it.
      if address(of: before) == address(of: SIG_IGN) { signal(number, SIG_IGN) }
    }
  }

  private static let wasSignalled = Atomic(false)

  /// Whether a signal has arrived since `observe` was called.
  package static var hasCome: Bool { wasSignalled.load(ordering: .sequentiallyConsistent) }

  /// Makes the first signal only set `hasCome`. A second signal terminates the program.
  package static func observe() {
    for number in [SIGINT, SIGTERM, SIGHUP] {
      let before = signal(number) { number in
        Interruption.wasSignalled.store(true, ordering: .sequentiallyConsistent)
        signal(number, SIG_DFL)
      }
      if number == SIGHUP, address(of: before) == address(of: SIG_IGN) { signal(number, SIG_IGN) }
    }
  }

  private static func address(of handler: sig_t?) -> Int {
    // An optional C function is one word.
    unsafe unsafeBitCast(handler, to: Int.self)
  }
}

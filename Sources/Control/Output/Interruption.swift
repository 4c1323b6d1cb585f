internal import Glibc
internal import Synchronization

/// Says what goes on in the cluster when SIGINT or SIGTERM ends the program.
enum Interruption {
  /// The address of a C string that is never freed, since a handler may be reading it; 0 for none.
  private static let message = Atomic<Int>(0)

  /// From now on the signals print `text` and then end the program as they do by default, so that
  /// a shell's loop ends too.
  static func explain(_ text: String) {
    let line = (Terminal.isErrorTerminal ? "\r\u{1B}[K" : "") + LogText.printableLines(text) + "\n"
    let copy = unsafe Int(bitPattern: strdup(line))
    guard message.exchange(copy, ordering: .sequentiallyConsistent) == 0 else { return }
    for number in [SIGINT, SIGTERM] {
      let before = signal(number) { number in
        // Only calls that are safe in a handler (signal-safety(7)).
        let address = Interruption.message.load(ordering: .sequentiallyConsistent)
        if let text = unsafe UnsafePointer<CChar>(bitPattern: address) {
          _ = unsafe write(2, text, strlen(text))
        }
        signal(number, SIG_DFL)
        raise(number)
      }
      // A shell starts background commands with SIGINT ignored, and that stays so.
      if address(of: before) == address(of: SIG_IGN) { signal(number, SIG_IGN) }
    }
  }

  private static let wasSignalled = Atomic(false)

  /// Whether a signal has come since `observe`.
  static var hasCome: Bool { wasSignalled.load(ordering: .sequentiallyConsistent) }

  /// From now on the first of the signals only sets `hasCome`, and a second one ends the program.
  static func observe() {
    for number in [SIGINT, SIGTERM] {
      signal(number) { number in
        Interruption.wasSignalled.store(true, ordering: .sequentiallyConsistent)
        signal(number, SIG_DFL)
      }
    }
  }

  private static func address(of handler: sig_t?) -> Int {
    // An optional C function is one word.
    unsafe unsafeBitCast(handler, to: Int.self)
  }
}

internal import Glibc
internal import Synchronization

/// The sockets of one transfer. libcurl blocks in parts of SMTP, and shutting the sockets down is how
/// another thread ends that.
final class TransferSockets: Sendable {
  private struct State {
    var open: Set<Int32> = []
    var isInterrupted = false
  }

  private let state = Mutex(State())

  /// Returns -1 on failure.
  func open(family: Int32) -> Int32 {
    state.withLock { state in
      guard !state.isInterrupted else { return -1 }
      let descriptor = socket(family, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
      if descriptor >= 0 { state.open.insert(descriptor) }
      return descriptor
    }
  }

  func close(_ descriptor: Int32) -> Int32 {
    state.withLock { state in
      state.open.remove(descriptor)
      return Glibc.close(descriptor)
    }
  }

  func interrupt() {
    state.withLock { state in
      state.isInterrupted = true
      for descriptor in state.open { shutdown(descriptor, Int32(SHUT_RDWR)) }
    }
  }

  var isInterrupted: Bool { state.withLock { $0.isInterrupted } }
}

internal import Glibc
internal import Synchronization

/// Tracks the sockets of one `CurlHandle`, so that another thread can abort a blocked transfer by
/// shutting them down.
package final class TransferSockets: Sendable {
  private struct State {
    var open: Set<Int32> = []
    var isInterrupted = false
  }

  private let state = Mutex(State())

  package init() {}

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

  /// Aborts the current transfer and makes all later ones fail.
  package func interrupt() {
    state.withLock { state in
      state.isInterrupted = true
      for descriptor in state.open { shutdown(descriptor, Int32(SHUT_RDWR)) }
    }
  }

  var isInterrupted: Bool { state.withLock { $0.isInterrupted } }
}

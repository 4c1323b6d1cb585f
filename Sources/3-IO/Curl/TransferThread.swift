internal import Glibc

/// Starts threads for libcurl, which blocks while it waits for a name server or for a mail server's
/// reply, even in its multi interface.
package enum TransferThread {
  private final class Work {
    let body: @Sendable () -> Void

    init(_ body: @escaping @Sendable () -> Void) { self.body = body }
  }

  /// Runs `body` on a new, detached thread. Returns false if the thread cannot be created.
  package static func start(_ body: @escaping @Sendable () -> Void) -> Bool {
    // The thread takes over this reference.
    let reference = unsafe Unmanaged.passRetained(Work(body))
    var thread = pthread_t()
    let code = unsafe pthread_create(
      &thread, nil,
      { argument in
        guard let argument = unsafe argument else { return nil }
        TransferThread.blockBrokenPipeSignal()
        unsafe Unmanaged<Work>.fromOpaque(argument).takeRetainedValue().body()
        return nil
      }, reference.toOpaque())
    guard code == 0 else {
      unsafe reference.release()
      return false
    }
    pthread_detach(thread)
    return true
  }

  /// With CURLOPT_NOSIGNAL, libcurl leaves SIGPIPE to the program.
  private static func blockBrokenPipeSignal() {
    var signals = sigset_t()
    unsafe sigemptyset(&signals)
    unsafe sigaddset(&signals, SIGPIPE)
    unsafe pthread_sigmask(SIG_BLOCK, &signals, nil)
  }
}

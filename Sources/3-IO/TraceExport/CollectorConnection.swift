import CCurl
import Curl
import Dispatch
import Synchronization
import Units

/// Sends requests to a collector, one at a time, on a thread of its own.
///
/// The connection is reused, because libcurl parses all trusted certificates for each new TLS
/// connection. libcurl reconnects if the collector has closed it.
final class CollectorConnection: Sendable {
  private enum Command {
    case send(Bytes, completion: @Sendable (ExportResult) -> Void)
    case close(completion: @Sendable () -> Void)
  }

  private let sockets = TransferSockets()
  /// Holds at most one request, followed by the command to close.
  private let commands = Mutex<[Command]>([])
  private let pending = DispatchSemaphore(value: 0)

  /// Starts the thread, which runs until `close` is called. Returns nil if it cannot be started.
  init?(to collector: Collector, timeout: TimeSpan) {
    guard TransferThread.start({ self.run(collector, timeout: timeout)() }) else { return nil }
  }

  /// Sends a request. The previous one must have completed. `completion` runs on the thread.
  func send(_ body: Bytes, completion: @escaping @Sendable (ExportResult) -> Void) {
    submit(.send(body, completion: completion))
  }

  /// Aborts the current request, if any, and ends the thread. `completion` runs when the thread has
  /// left libcurl, which can take long only while it waits for a name server.
  func close(completion: @escaping @Sendable () -> Void = {}) {
    sockets.interrupt()
    submit(.close(completion: completion))
  }

  private func submit(_ command: Command) {
    commands.withLock { $0.append(command) }
    pending.signal()
  }

  /// Returns the completion of `close`, which must run after the handle has been released.
  private func run(_ collector: Collector, timeout: TimeSpan) -> @Sendable () -> Void {
    let handle = makeHandle(for: collector, timeout: timeout)
    while true {
      pending.wait()
      switch commands.withLock({ $0.removeFirst() }) {
      case .close(let completion): return completion
      case .send(let body, let completion):
        handle?.post(body)
        let result = handle.map { ExportResult($0.perform(), timeout: timeout) }
        completion(result ?? .refused("cannot initialize libcurl"))
      }
    }
  }

  private func makeHandle(for collector: Collector, timeout: TimeSpan) -> CurlHandle? {
    guard let handle = CurlHandle(collector.url, proxy: "", timeout: timeout, sockets: sockets)
    else { return nil }
    handle.useHTTP(userAgent: "carillon/\(Release.version)", headers: collector.headers)
    guard collector.url.scheme == "https" else { return handle }
    // A certificate chain must end at a root, not at a trusted intermediate certificate.
    handle.set(CURLOPT_SSL_OPTIONS, Int(CURLSSLOPT_NO_PARTIALCHAIN))
    if let authorities = collector.authorities {
      handle.trust(only: authorities)
    } else {
      handle.trust(SystemAuthorities.read())
    }
    return handle
  }
}

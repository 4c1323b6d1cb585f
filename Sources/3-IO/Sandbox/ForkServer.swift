import CLinux
import Glibc
import Units

/// The supervisor's handle on its fork server, a small process that forks keepers much faster than the
/// supervisor could (decision 0056). The server holds no state, so it may be killed at any time.
///
/// The type is safe because the mapping lives as long as the object, and `CMemory` keeps within its size.
@safe final class ForkServer {
  /// How long a request may wait before the server counts as stuck.
  static let timeout = TimeSpan.milliseconds(250)

  /// The server has this mapping at the same address, so a request may contain pointers into it.
  let request: UnsafeMutablePointer<carillon_spawn_t>
  private var process: (pid: Int32, socket: Int32)?

  /// Starts a server. Returns nil if a test shows that none works on this host.
  init?() {
    guard carillon_can_shrink(),
      let memory = unsafe mmap(
        nil, CARILLON_MAX_REQUEST, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0),
      Int(bitPattern: memory) != -1
    else { return nil }
    unsafe request = memory.bindMemory(to: carillon_spawn_t.self, capacity: 1)
    guard (try? Kernel.test(Kernel.Spawn(), through: self))?.signal == 0 else { return nil }
  }

  deinit {
    if let pid = stop() { _ = Kernel.wait(pid) }
    _ = unsafe munmap(request, CARILLON_MAX_REQUEST)
  }

  /// Sends the first `size` bytes of `request`, after replacing a server that has died. Returns false if
  /// the server cannot take the request now.
  func send(size: Int) -> Bool {
    if process == nil {
      var socket: Int32 = -1
      let pid = unsafe carillon_start_fork_server(&socket, request)
      if pid > 0 { process = (pid, socket) }
    }
    guard let process else { return false }
    return unsafe carillon_request_keeper(process.socket, request, size)
  }

  var isStopped: Bool { process.flatMap { ProcessTable.entry($0.pid) }?.state == UInt8(ascii: "T") }

  /// Kills the server. Returns the pid to reap.
  @discardableResult
  func stop() -> Int32? {
    guard let (pid, _) = process else { return nil }
    Kernel.kill(pid, SIGKILL)
    reaped(pid)
    return pid
  }

  /// Forgets the server if it had this pid.
  func reaped(_ pid: Int32) {
    guard let process, process.pid == pid else { return }
    Kernel.close(process.socket)
    self.process = nil
  }
}

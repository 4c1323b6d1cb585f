import Dispatch
import Glibc
import NIOCore
import Synchronization

/// The thread pool for in-process handlers. Swift's own pool has one thread for each core, so a few
/// blocking handlers would stall every task in the program. This pool starts a new thread whenever
/// a job finds none free.
final class HandlerThreads: TaskExecutor {
  private struct State {
    var jobs = CircularBuffer<UnownedJob>()
    var threads = 0
    var idle = 0
    /// Whether a thread has been woken but has not reached the queue yet. That thread wakes the
    /// next one if it leaves jobs in the queue, so a burst of short jobs wakes only a few threads.
    var isCalled = false
  }

  private static let maxIdleTime = DispatchTimeInterval.seconds(10)
  private let maxThreads: Int
  private let state = Mutex(State())
  private let calls = DispatchSemaphore(value: 0)

  init(maxThreads: Int) { self.maxThreads = maxThreads }

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    state.withLock { $0.jobs.append(job) }
    callThread()
  }

  private func callThread() {
    let hasIdle: Bool? = state.withLock {
      guard !$0.jobs.isEmpty, !$0.isCalled, $0.idle > 0 || $0.threads < maxThreads else {
        return nil
      }
      let hasIdle = $0.idle > 0
      $0.isCalled = true
      if hasIdle { $0.idle -= 1 } else { $0.threads += 1 }
      return hasIdle
    }
    guard let hasIdle else { return }
    if hasIdle { calls.signal() } else { startThread() }
  }

  private func startThread() {
    // The new thread takes over this reference.
    let reference = unsafe Unmanaged.passRetained(self)
    var thread = pthread_t()
    let status = unsafe pthread_create(
      &thread, nil,
      { pointer in
        pthread_detach(pthread_self())
        guard let pointer = unsafe pointer else { return nil }
        unsafe Unmanaged<HandlerThreads>.fromOpaque(pointer).takeRetainedValue().work()
        return nil
      }, reference.toOpaque())
    guard status != 0 else { return }
    // At the host's thread limit, the jobs wait for an existing thread or for the next job to
    // arrive.
    unsafe reference.release()
    state.withLock {
      $0.threads -= 1
      $0.isCalled = false
    }
  }

  private func work() {
    repeat {
      state.withLock { $0.isCalled = false }
      while let job = takeJobOrBecomeIdle() {
        callThread()
        unsafe job.runSynchronously(on: asUnownedTaskExecutor())
      }
    } while waitForCall()
  }

  private func takeJobOrBecomeIdle() -> UnownedJob? {
    state.withLock {
      if $0.jobs.isEmpty { $0.idle += 1 }
      return $0.jobs.popFirst()
    }
  }

  /// Returns false if this thread should exit.
  private func waitForCall() -> Bool {
    while calls.wait(timeout: .now() + Self.maxIdleTime) == .timedOut {
      let mayEnd = state.withLock {
        // If the idle count is zero, this thread is about to be woken.
        guard $0.idle > 0 else { return false }
        $0.idle -= 1
        $0.threads -= 1
        return true
      }
      if mayEnd { return false }
    }
    return true
  }
}

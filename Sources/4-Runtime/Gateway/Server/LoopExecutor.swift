import NIOCore

/// Runs tasks on an event loop. A request then stays on the thread that owns its socket and the
/// connections to the node. On the global executor, it would wake another thread four times.
final class LoopExecutor: TaskExecutor {
  private let loop: any EventLoop

  init(_ loop: any EventLoop) { self.loop = loop }

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    // The closure keeps this executor alive while the job runs.
    loop.execute { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}

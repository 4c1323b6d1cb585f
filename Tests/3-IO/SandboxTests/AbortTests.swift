import CLinux
import Glibc
import Testing

/// An abort in a library's own thread ends the process with a given status and message. Any other
/// abort is a crash, which writes the stacks of all threads.
struct AbortTests {
  @Test func explainsAnAbortInANamedThread() async {
    let result = await #expect(
      processExitsWith: .exitCode(74), observing: [\.standardErrorContent]
    ) {
      unsafe carillon_explain_aborts("library:", "it gave up\n", 74)
      AbortTests.name("library:low")
      abort()
    }
    let output = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
    #expect(output.contains("it gave up\n"))
  }

  @Test func keepsTheSignalOfAnyOtherAbort() async {
    await #expect(processExitsWith: .signal(SIGABRT)) {
      unsafe carillon_explain_aborts("library:", "it gave up\n", 74)
      AbortTests.name("another")
      abort()
    }
  }

  /// The watchdog of systemd sends SIGABRT from outside, so no `abort` raises it a second time.
  @Test func abortSignalAloneEndsTheProcess() async {
    await #expect(processExitsWith: .signal(SIGABRT)) {
      unsafe carillon_explain_aborts("library:", "it gave up\n", 74)
      var none = sigset_t()
      unsafe pthread_sigmask(SIG_SETMASK, &none, nil)
      raise(SIGABRT)
    }
  }

  @Test func crashWritesTheStacksOfAllThreads() async {
    let result = await #expect(
      processExitsWith: .signal(SIGSEGV), observing: [\.standardErrorContent]
    ) {
      // A host without a toolchain has no backtracer of Swift.
      signal(SIGSEGV, SIG_DFL)
      carillon_report_crashes()
      // A new thread inherits the name of its creator.
      AbortTests.name("bystander")
      var thread = pthread_t()
      unsafe pthread_create(&thread, nil, { _ in while true { pause() } }, nil)
      AbortTests.name("culprit")
      raise(SIGSEGV)
    }
    let output = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
    #expect(output.contains("*** Program crashed: signal 11 ***\nThread \"culprit\" crashed:\n"))
    #expect(output.contains("]\nThread \"bystander\":\n"))
  }

  @Test func stackOverflowIsReported() async {
    let result = await #expect(
      processExitsWith: .signal(SIGSEGV), observing: [\.standardErrorContent]
    ) {
      signal(SIGSEGV, SIG_DFL)
      carillon_report_crashes()
      carillon_report_stack_overflow()
      AbortTests.descend()
    }
    let output = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
    #expect(output.contains("*** Program crashed: signal 11 ***"))
  }

  private static func descend() {
    if getpid() > 0 { descend() }
    sched_yield()
  }

  /// Names the calling thread.
  private static func name(_ name: String) {
    let file = unsafe open("/proc/thread-self/comm", O_WRONLY)
    precondition(file >= 0, "a thread's name can be written")
    _ = unsafe name.withCString { unsafe write(file, $0, strlen($0)) }
    close(file)
  }
}

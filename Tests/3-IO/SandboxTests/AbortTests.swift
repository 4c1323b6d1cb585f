import CLinux
import Glibc
import Testing

/// An abort in a library's own thread ends the process with a given status and message. Any other
/// abort is left as it is.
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

  /// Names the calling thread.
  private static func name(_ name: String) {
    let file = unsafe open("/proc/thread-self/comm", O_WRONLY)
    precondition(file >= 0, "a thread's name can be written")
    _ = unsafe name.withCString { unsafe write(file, $0, strlen($0)) }
    close(file)
  }
}

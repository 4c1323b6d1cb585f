import Foundation
import Sandbox
import TestKit
import Testing

@Suite struct OldKernelTests {
  /// An old kernel answers ENOSYS, and the filter of an old container runtime EPERM.
  @Test(arguments: [ENOSYS, EPERM])
  func closesDescriptorsWithoutCloseRange(_ answer: Int32) throws {
    let temporary = try TemporaryDirectory()
    let program = temporary.path + "/supervisor"
    // The filter answers system call 436, which is `close_range` on every architecture. The
    // supervisor inherits descriptor 99, which no handler may get.
    let script = """
      #!/usr/bin/env python3
      import ctypes, os, struct, sys
      steps = [(0x20, 0, 0, 0), (0x15, 0, 1, 436), (6, 0, 0, 0x50000 | \(answer)), (6, 0, 0, 0x7FFF0000)]
      code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
      libc, zero = ctypes.CDLL(None), ctypes.c_long(0)
      assert libc.prctl(38, ctypes.c_long(1), zero, zero, zero) == 0
      assert libc.prctl(22, ctypes.c_long(2), struct.pack("HP", 4, ctypes.addressof(code))) == 0
      assert libc.syscall(436, 500, 500, 0) == -1
      os.dup2(os.open("/dev/null", os.O_RDONLY), 99)
      os.execv("\(Products.sandboxHost)", sys.argv)
      """
    try script.write(toFile: program + ".text", atomically: true, encoding: .utf8)
    // A program that this process writes is busy while another test's fork has its descriptor.
    try #require(try ScratchTests.shell("install '\(program).text' '\(program)'") == 0)
    let fixture = try SupervisorFixture(program: program, in: temporary)
    let end = try fixture.run(
      """
      ls /proc/self/fd; echo
      for _ in $(seq 300); do [ "$(ls -m /proc/$PPID/fd)" = "0, 1, 2" ] && break; sleep 0.1; done
      ls /proc/$PPID/fd
      """)
    // `ls` opens one more. The keeper closes all but its report and its kill switch.
    #expect(fixture.text(end.attempt, .output) == "0\n1\n2\n3\n4\n5\n\n0\n1\n2\n")
  }
}

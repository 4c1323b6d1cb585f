import Functions
import Sandbox
import TestKit
import Testing
import Units

@Suite(.tags(.waits)) struct RuntimeProbeTests {
  private func install(_ name: String, _ script: String, in folder: String) throws {
    try HostFiles.remove("\(folder)/\(name)")
    // Through a shell, since a file that this process has open for writing cannot be run.
    let write = "printf '#!/bin/sh\\n%s\\n' \"$1\" >\"$0\"; /bin/chmod +x \"$0\""
    let command = ["/bin/sh", "-c", write, "\(folder)/\(name)", script]
    #expect(HostProgram.run(command, environment: [], within: .seconds(30))?.status == 0)
  }

  @Test(arguments: [
    ("echo v18.20.4", "echo 0.17.0", [HandlerRuntime.typescript, .javascript]),
    ("echo v26.10.0", "echo 0.9.7", [.javascript]), ("echo v16.20.2", "echo 0.25.0", []),
    ("echo v20.1.0; exit 1", "echo 0.25.0", []), ("echo broken", "echo 0.25.0", []),
  ])
  func onlyProgramsThatAreNewEnoughCount(
    _ node: String, _ esbuild: String, _ expected: [HandlerRuntime]
  ) throws {
    try PrivateDirectory.with { folder in
      try install("node", node, in: folder)
      try install("esbuild", esbuild, in: folder)
      var probe = RuntimeProbe(path: "/nowhere:\(folder)")
      #expect(probe.runtimes() == expected)
    }
  }

  @Test func programIsAskedAgainOnlyAfterItHasChanged() throws {
    try PrivateDirectory.with { folder in
      var probe = RuntimeProbe(path: folder)
      #expect(probe.runtimes() == [])
      try install("python3", "echo >>\(folder)/calls; echo Python 3.11.2", in: folder)
      #expect(probe.runtimes() + probe.runtimes() == [.python, .python])
      #expect(HostFiles.contents("\(folder)/calls", limit: 10)?.count == 1)
      try install("python3", "echo Python 3.6.8", in: folder)
      #expect(probe.runtimes() == [])
    }
  }

  @Test func programThatHangsIsKilled() {
    #expect(
      HostProgram.run(["/bin/sleep", "600"], environment: [], within: .milliseconds(50)) == nil)
  }
}
